import { SdkError } from "../../../sdk/errors";
import { ServerError } from "../../../sdk/site/server";
import { t } from "../ui/language";

const NO_TOKEN = t("This site could not verify your browser. Try again in a moment.");

/**
 * The message shown to players for each error code from layer 2, the SDK or this site's server. Each one states the
 * cause and what to do.
 */
const SENTENCES: Readonly<Record<string, string>> = {
  SERVER_UNAVAILABLE: t("The server is not responding. Try again in a moment."),
  UPSTREAM_UNAVAILABLE: t("The game server is not responding. Try again in a moment."),
  RPC_UNAVAILABLE: t("The blockchain node is not responding. Try again in a moment."),
  SEQUENCER_UNAVAILABLE: t("The game server is not responding. Try again in a moment."),
  BUSY: t("The game server is starting or busy. Try again in a moment."),
  L1_UNAVAILABLE: t("The game server cannot reach the blockchain. Try again in a moment."),
  RATE_LIMITED: t("Too many requests. Wait a few seconds and try again."),
  STILL_SEATED: t(
    "You have a game in progress. Finish it first, because your hidden moves are stored only in this browser.",
  ),
  NOT_DELIVERABLE: t(
    "This message cannot be delivered now. It was already delivered, or is waiting for an earlier step.",
  ),
  NO_GAME: t("This game is not available on this network yet."),
  NOBODY_SAT: t("The other players did not join. Your wager will be refunded within a minute."),
  TOO_SLOW: t("Joining the game timed out. Check your connection and try again."),
  REPLACED: t("You are now waiting for a game in another tab."),
  NOT_OFFERED: t("This site does not offer this table. Reload the page and choose another one."),
  INVITATION_ONLY: t("A real-time match can have a wager only between invited players. Invite a friend instead."),
  ACCOUNT_REQUIRED: t("Guests can only play free games to which they are invited. Create an account to continue."),
  INVALID_LOCK: t("The site set up this match incorrectly, so you did not join it. Tell the site operator."),
  NOT_REFEREED: t("This site does not referee this game or table. Choose another game."),
  IN_A_MATCH: t("You are still in another real-time match. Return to it, or wait until it has ended."),
  TOO_MANY_MATCHES: t("Too many real-time matches are being played from your network. Try again when one has ended."),
  REFEREE_BUSY: t("The referee cannot take another match right now. You were not charged. Try again in a minute."),
  BOTS_BUSY: t("All bots are busy. Try again in a minute."),
  TOO_MANY_BOT_GAMES: t("Finish one of your games against bots first."),
  INVITATION_CLOSED: t("This invitation was cancelled or has been used."),
  INVITATION_FULL: t("Someone else has accepted this invitation."),
  NO_MARKET: t("This item cannot be traded on layer 2 until its developer opens a market for it."),
  BAD_ORDER: t("The marketplace cannot accept this listing yet. Try again in a moment."),
  TOO_MANY_ORDERS: t("You already have the maximum of 20 listings. Cancel one first."),
  NOT_A_RECEIVER: t("That address cannot receive funds. Anything sent to it would be lost."),
  NO_ITEM: t("That item is not in your game account. Choose another item, or play without one."),
  SAMPLES_ONLY: t("This site has no separate domain for third-party games, so it offers only its sample games."),
  FILES_UNAVAILABLE: t("The server that hosts the games is not responding. Try again in a moment."),
  NO_FUNDS: t("You have no funds here. Make a deposit from the Wallet page."),
  SPONSOR_UNAVAILABLE: t("The account service is not responding. Try again in a moment."),
  SPONSOR_BALANCE_LOW: t(
    "This site has run out of funds for new players. Tell the site operator, or deposit your own.",
  ),
  BUDGET_SPENT: t("This site has used today’s budget for new players. Try again tomorrow, or deposit your own funds."),
  IP_RATE_LIMITED: t("Your IP address has reached today’s limit. Try again tomorrow, or deposit your own funds."),
  NO_GIFT: t("You have already received your test funds. Make a deposit from the Wallet page."),
  TOKEN_REQUIRED: NO_TOKEN,
  TOKEN_USED: NO_TOKEN,
  WRONG_PHASE: t("Another player has already taken this seat."),
  UNKNOWN_LEAF: t("This table no longer exists."),
  UNKNOWN_L2_LEAF: t("This table no longer exists."),
  UNDERFUNDED: t("Your game balance is too low. Make a deposit from the Wallet page."),
  TERMS_CHANGED: t("This table’s wager or settings differ from what was shown. You were not charged."),
  RULES_REJECTED: t("That move is not allowed."),
  WRONG_TIME: t("This table has expired, or games are paused. Choose a game again."),
  GAME_RETIRED: t("This game no longer accepts wagers."),
  WAGERS_DISABLED: t("This site offers only free games. Choose a free table."),
  OVER_BUDGET: t("This browser has reached its spending limit. Try again to renew it."),
  FORGED: t("The game server rejected this browser’s key. Reload the page."),
  KEY_EXPIRED: t("Your session has expired. Try again to renew it."),
  NONCE_WENT_BACK: t("The game server has no record of your last action. Reload the page to continue."),
  NONCE_MOVED: t(
    "The game server did not confirm your last action, but may have processed it. Nothing else was signed. Check your balance and games before you try again.",
  ),
  KEY_MISMATCH: t(
    "That key belongs to a different account. Use your original passkey, or sign out and sign in with your recovery phrase.",
  ),
  BAD_WORDS: t("Invalid recovery phrase. Check the spelling and order of all 12 words."),
};

/** Returns a message that explains an error to players. */
export function formatError(error: unknown): string {
  if (error instanceof DOMException && error.name === "NotAllowedError") {
    return t("The passkey prompt was cancelled, or this device has no passkey for this site.");
  }
  if (error instanceof DOMException && error.name === "SecurityError") {
    return t("This site’s passkeys are configured for a different domain. Tell the site operator.");
  }
  return SENTENCES[codeOf(error) ?? ""] ?? t("Something went wrong. Reload the page.");
}

/** Returns the innermost error code in a chain of causes. */
function codeOf(error: unknown): string | undefined {
  if (error instanceof ServerError) return error.code;
  if (!(error instanceof SdkError)) return undefined;
  const inner = error.context.error;
  return typeof inner === "string" ? inner : error.code;
}
