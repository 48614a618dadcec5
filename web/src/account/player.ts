import { computed } from "@preact/signals";
import type { TableSettings } from "../../../protocol/api/lobby";
import { isLiveTable } from "../../../protocol/game/live";
import { paidOf } from "../../../protocol/layer2/transition/turns";
import { ensureToken } from "../../../sdk/site/clientToken";
import { apiOf } from "../../../sdk/site/siteL2";
import { ownWords, signOut, store } from "./owner";
import { guest, remembered, type Remembered } from "./remembered";
import { signIn } from "./SignInSheet";
import { requireWagerAllowed } from "./wagerRules";
import { nativeToken, money, requireNetwork, server } from "../chain/networkState";
import { matchWarning } from "../chain/tableSettings";
import type { SessionId } from "../../../sdk/layer2/terms";
import {
  BUDGET_WAGERS,
  richestBalance,
  enter,
  leaveBrowser,
  returning,
  tablesOf,
  seatOf,
  takeOverSeat,
  keyOwner,
  type Choosing,
  type PlayerAccount,
  type Owner,
} from "../../../sdk/site/playerAccount";
import { ServerError } from "../../../sdk/site/server";
import { UserFacingError } from "../ui/userFacingError";
import { review } from "../ui/ReviewSheet";
import { exactText, percentText, type Amount } from "../ui/text";
import { t } from "../ui/language";

/** The player who is signed in. */
export const player = computed(() => remembered.value && ownerOf(remembered.value));

function ownerOf(account: Remembered): Owner {
  const { address, wallet } = account;
  if (wallet === undefined) return keyOwner(address, ownWords(account).unlock);
  const signer: Owner["signer"] = async () => {
    const [{ requireAccount }, { l2Signer }] = await Promise.all([
      import("./connectedAccount"),
      import("../chain/layer2"),
    ]);
    return l2Signer(await requireAccount());
  };
  return { address, signer };
}

/**
 * Prepares the user to play at a table. It prompts them to sign in if necessary, and to confirm the wager if the table
 * has one. Rejects with `CANCELLED` if the user cancels or `signal` has aborted. If the balance is too low, it first
 * offers a deposit (see `fundWager`).
 * @param isInvited True for an invitation or a rematch, at whose free table this browser's guest may play instead.
 */
export async function becomePlayer(
  settings: TableSettings | Pick<TableSettings, "gameId" | "stake" | "seats">,
  signal: AbortSignal,
  isInvited = false,
): Promise<PlayerAccount> {
  const ready = requireNetwork();
  const api = apiOf(server);
  const stake = BigInt(settings.stake);
  const asGuest = isInvited && stake === 0n && player.value === undefined ? await knownPlayer() : undefined;
  if (asGuest !== undefined) return asGuest;
  // The proof of work runs while the user signs in.
  void ensureToken(server);
  const owner = ownerOf(await signIn());
  if (signal.aborted) throw new UserFacingError("CANCELLED", t("Cancelled."));
  await requireWagerAllowed(owner.address, stake);
  if (stake === 0n) return enter(server, ready, owner, store, stake);
  const [held, games, known] = await Promise.all([
    richestBalance(api, owner.address),
    api.games(),
    knownPlayer({ stake }),
  ]);
  if (held < stake) await (await import("./wagerFunds")).fundWager(owner.address, stake);
  const game = games.find(({ gameId, asset }) => asset === 0 && gameId === BigInt(settings.gameId));
  if (game === undefined) throw new ServerError("NO_GAME");
  const [pot = 0n] = paidOf(stake, game.rakeBps, [10_000n, ...Array<bigint>(settings.seats - 1).fill(0n)]);
  const amount = exactText(stake, nativeToken());
  const title = t("Play for {amount}", { amount });
  const budget = (known?.budget ?? 0n) < stake ? BUDGET_WAGERS * stake : 0n;
  await review({
    title,
    ...(budget > 0n && budgetTerms(budget)),
    pays: { ...nativeToken(), amount: stake },
    arrives: t("{pot} if you win", { pot: exactText(pot, nativeToken()) }),
    when: t("When all players have joined."),
    fee:
      game.rakeBps === 0 ? t("None") : t("The game’s fee is {share} of the pot.", { share: percentText(game.rakeBps) }),
    ...("moveSeconds" in settings && isLiveTable(settings) && { warning: matchWarning() }),
  });
  // The key's budget may have run out during the review, for example in another tab.
  return enter(server, ready, withBudgetReview(owner, title, budget), store, stake);
}

const budgetTerms = (amount: bigint): { readonly effect: string; readonly budget: Amount } => ({
  effect: t("You also authorize this browser to wager up to {whole} in total.", { whole: money(amount) }),
  budget: { ...nativeToken(), amount },
});

/** Returns an owner who reviews a session key's budget before signing it, if it is more than the `reviewed` one. */
const withBudgetReview = (owner: Owner, title: string, reviewed = 0n): Owner => ({
  ...owner,
  async approveBudget(budget) {
    if (budget > reviewed) await review({ title, ...budgetTerms(budget) });
  },
});

/** Moves the player's seat in a game session from another device to this browser. A new budget is reviewed first. */
export async function playOnHere(session: SessionId): Promise<void> {
  const owner = player.value;
  const found = await apiOf(server).session(session);
  const seat = found && seatOf(found, owner?.address);
  if (owner === undefined || found === undefined || seat === undefined) throw new ServerError("UNKNOWN_LEAF");
  await takeOverSeat(
    server,
    requireNetwork(),
    withBudgetReview(owner, t("Continue on this device")),
    store,
    found,
    seat,
  );
}

/**
 * Returns the player's or the guest's account using the session key stored in this browser, without any prompt.
 * @param isGuest Selects the guest, who finishes its games even if an account has signed in.
 */
export async function knownPlayer(choosing?: Choosing, isGuest = false): Promise<PlayerAccount | undefined> {
  const address = isGuest ? guest.value : (player.value?.address ?? guest.value);
  return address === undefined ? undefined : returning(server, requireNetwork(), address, store, choosing);
}

/**
 * Signs the player out of this browser and revokes its session key. Throws ServerError `STILL_SEATED` during a game,
 * because only this browser has the secret choices needed to finish it.
 */
export async function forgetPlayer(address: string): Promise<void> {
  const known = await knownPlayer();
  if (known !== undefined && (await tablesOf(known)).length > 0) {
    throw new ServerError("STILL_SEATED");
  }
  await (await import("./notifications")).turnOffNotifications();
  await leaveBrowser(requireNetwork(), address, known, store);
  await signOut(address);
}
