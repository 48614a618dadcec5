import { SdkError } from "../../../sdk/errors";
import { ServerError } from "../../../sdk/site/server";
import { t } from "../ui/language";

/** A sentence for players about each error code of layer 2, the SDK and this site's server: cause and remedy. */
const SENTENCES: Readonly<Record<string, string>> = {
  SERVER_UNAVAILABLE: t("The server does not answer. Nothing is lost: try again in a moment."),
  UPSTREAM_UNAVAILABLE: t("The game server does not answer. Nothing is lost: try again in a moment."),
  RPC_UNAVAILABLE: t("The blockchain’s server does not answer. Nothing is lost: try again in a moment."),
  SEQUENCER_UNAVAILABLE: t("The game server does not answer. Nothing is lost: try again in a moment."),
  BUSY: t("The game server is starting or busy. Try again in a moment."),
  RATE_LIMITED: t("That was a lot at once. Wait a few seconds and try again."),
  STILL_SEATED: t("You still sit at a table. Finish it first: what you chose in secret is kept in this browser alone."),
  NOT_DELIVERABLE: t("It cannot be delivered now: somebody was faster, or it waits for something else."),
  NOT_A_FEE: t("Give an amount such as 0.0001, with at most twelve decimals."),
  NO_GAME: t("This game is not on this network yet."),
  NOBODY_SAT: t("The others did not sit down. Your stake comes back within a minute."),
  TOO_SLOW: t("Your seat was not taken in time. Check your connection, and try again."),
  REPLACED: t("You are waiting for a table in another tab now."),
  NO_MARKET: t("This item has no market on layer 2 yet. Its studio can open one."),
  BAD_ORDER: t("The market does not take this offer yet. Try again in a moment."),
  TOO_MANY_ORDERS: t("You have twenty offers already. End one first."),
  NO_ITEM: t("That item is not in the account that plays. Choose none, or another."),
  FILES_UNAVAILABLE: t("The server of the games’ boards does not answer. Try again in a moment."),
  NO_FUNDS: t("You have no coins here. Add some in your wallet."),
  SPONSOR_UNAVAILABLE: t("The service that opens accounts and gives coins does not answer. Try again in a moment."),
  SPONSOR_BALANCE_LOW: t(
    "This site has run out of coins for its guests. Tell its operator, or add your own in your wallet.",
  ),
  BUDGET_SPENT: t(
    "This site has spent today’s budget for guests. Come back tomorrow, or add your own coins in your wallet.",
  ),
  IP_RATE_LIMITED: t(
    "Your network has had its share for today. Come back tomorrow, or add your own coins in your wallet.",
  ),
  WRONG_PHASE: t("Somebody was faster: this seat is taken."),
  UNKNOWN_LEAF: t("This table is not there any more."),
  UNKNOWN_L2_LEAF: t("This table is not there any more."),
  UNDERFUNDED: t("Too few of your coins are ready to play. Press Add in your wallet."),
  TERMS_CHANGED: t("This table is played for something else than was shown. Nothing was paid."),
  RULES_REJECTED: t("The rules do not allow this move."),
  WRONG_TIME: t("It is too late for this table, or games are halted. Choose a game again."),
  GAME_RETIRED: t("This game takes no new stakes."),
  OVER_BUDGET: t("This browser has used up its budget. Press the button again to renew it."),
  FORGED: t("The game server does not accept this browser’s key. Load the page again."),
  KEY_EXPIRED: t("You have not played here for a while. Press the button again."),
  NONCE_WENT_BACK: t("The game server has forgotten what you signed last. Load the page again to go on."),
  NONCE_MOVED: t(
    "The game server did not confirm your last attempt, but may have carried it out. Nothing more was signed. Look at your coins and tables before you try again.",
  ),
  KEY_MISMATCH: t(
    "That is not the key of your coins. Use the passkey that you began with; or sign out, and sign in with your twelve words.",
  ),
  BAD_WORDS: t("These are not your twelve words in their order. Compare each one with your sheet."),
};

/** Explains an error in a sentence for players. */
export function formatError(error: unknown): string {
  if (error instanceof DOMException && error.name === "NotAllowedError")
    return t("You closed the passkey’s window, or this device has no passkey for this site.");
  if (error instanceof DOMException && error.name === "SecurityError")
    return t("This site’s passkeys belong to another domain than this page has. Tell the site’s operator.");
  return (
    SENTENCES[codeOf(error) ?? ""] ??
    t("Something went wrong here. Load the page again; your coins and moves are kept.")
  );
}

/** Returns the innermost error code in a chain of causes. */
function codeOf(error: unknown): string | undefined {
  if (error instanceof ServerError) return error.code;
  if (!(error instanceof SdkError)) return undefined;
  const inner = error.context.error;
  return typeof inner === "string" ? inner : error.code;
}
