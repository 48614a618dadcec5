import { signal } from "@preact/signals";
import type { Secrets } from "../../../sdk/games/gameBoard";
import { player, signOut, store } from "./owner";
import { signIn } from "./SignInSheet";
import { coins, stakeOf } from "../play/coins";
import { readyNetwork, requireNetwork, server } from "../shell/networkState";
import type { SessionId } from "../../../sdk/layer2/terms";
import {
  apiOf,
  askForCoins,
  balancesOf,
  enter,
  leaveBrowser,
  returning,
  tablesOf,
  takeOverSeat,
  type Guest,
} from "../play/guest";
import { ServerError, coinSymbol } from "../shell/server";

/** Coins on layer 2, in wei; undefined until first read. */
export const purse = signal<bigint | undefined>(undefined);

// The next account must not be shown these coins.
player.subscribe(() => (purse.value = undefined));

/** Store of secret choices, which survives a reload. */
export const secrets: Secrets = {
  keep: (publicValue, secret) => store.put(`secret:${publicValue}`, secret),
  find: (publicValue) => store.get(`secret:${publicValue}`),
};

/** Returns the visitor as a player with coins for a table; asks a stranger to sign in. Rejects with `CANCELLED`. */
export async function becomePlayer({ wantsStake = true } = {}): Promise<Guest> {
  const ready = requireNetwork();
  const guest = await enter(server, ready, await signIn(), store);
  const [richest] = await balancesOf(guest);
  if ((richest?.amount ?? 0n) < stakeOf(ready) && wantsStake && ready.testCoins)
    await askForCoins(server, guest.address);
  await refreshPurse(guest);
  return guest;
}

/** Lets this browser play at the player's seat, in the place of another device. */
export async function playOnHere(session: SessionId): Promise<void> {
  const owner = player.value;
  const found = await apiOf(server).session(session);
  const seat = found?.players.find((each) => each.owner === owner?.address.toLowerCase());
  if (owner === undefined || seat === undefined) throw new ServerError("UNKNOWN_LEAF");
  await takeOverSeat(server, requireNetwork(), owner, store, session, seat);
}

/** Name of this network's coins. Free ones must not pass for BNB. */
export function unit(): string {
  const ready = readyNetwork();
  const symbol = coinSymbol(ready);
  return symbol === "BNB" && ready?.testCoins !== false ? "test BNB" : symbol;
}

/** Formats an amount with the name of this network's coins. */
export const money = (wei: bigint): string => `${coins(wei)} ${unit()}`;

/** Returns the player by the session key in this browser, without a prompt; undefined if there is none. @param account As in `returning`. */
export async function knownGuest(account?: number): Promise<Guest | undefined> {
  const known = player.value && (await returning(server, requireNetwork(), player.value.address, store, account));
  if (known !== undefined) await refreshPurse(known);
  return known;
}

/**
 * Signs the player out of this browser and revokes its session key. Throws ServerError `STILL_SEATED` during a game,
 * because only this browser has the secret choices needed to finish it.
 */
export async function forgetGuest(address: string): Promise<void> {
  const known = await knownGuest();
  if (known !== undefined && (await tablesOf(known)).length > 0) {
    throw new ServerError("STILL_SEATED");
  }
  await leaveBrowser(requireNetwork(), known, store);
  await signOut(address);
}

export async function refreshPurse(guest: Guest): Promise<void> {
  purse.value = (await balancesOf(guest)).reduce((sum, { amount }) => sum + amount, 0n);
}
