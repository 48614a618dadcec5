import { computed } from "@preact/signals";
import type { Secrets } from "../../../sdk/games/gameBoard";
import { ownWords, signOut, store } from "./owner";
import { remembered, type Remembered } from "./remembered";
import { signIn } from "./SignInSheet";
import { stakeOf } from "../play/coins";
import { coin, requireNetwork, server } from "../shell/networkState";
import type { SessionId } from "../../../sdk/layer2/terms";
import {
  apiOf,
  askForCoins,
  richestBalance,
  enter,
  leaveBrowser,
  returning,
  tablesOf,
  takeOverSeat,
  keyOwner,
  type Guest,
  type Owner,
} from "../play/guest";
import { ServerError } from "../shell/server";
import { review } from "../ui/ReviewSheet";
import { amountText, exactText } from "../ui/text";
import type { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { t } from "../ui/language";

/** The player who is signed in. */
export const player = computed(() => remembered.value && ownerOf(remembered.value));

function ownerOf(account: Remembered): Owner {
  const { address, wallet } = account;
  if (wallet === undefined) return keyOwner(address, ownWords(account).unlock);
  const signer: Owner["signer"] = async () => {
    const [{ requireHolder }, { ledgerSigner }] = await Promise.all([import("./holder"), import("../wallet/layer2")]);
    return ledgerSigner(await requireHolder());
  };
  return { address, signer };
}

/** Store of secret choices, which survives a reload. */
export const secrets: Secrets = {
  keep: (publicValue, secret) => store.put(`secret:${publicValue}`, secret),
  find: (publicValue) => store.get(`secret:${publicValue}`),
};

/**
 * Returns the visitor as a player who has confirmed the stake of a table; asks a stranger to sign in. Rejects with
 * `CANCELLED`, and with `UNDERFUNDED` before anything is signed.
 */
export async function becomePlayer(): Promise<Guest> {
  const ready = requireNetwork();
  const owner = ownerOf(await signIn());
  const stake = stakeOf(ready);
  if ((await richestBalance(apiOf(server), owner.address)) < stake) {
    if (!ready.testCoins) throw new ServerError("UNDERFUNDED");
    await askForCoins(server, owner.address);
  }
  const [amount, pot] = [exactText(stake, coin()), exactText(2n * stake, coin())];
  await review({
    title: t("Play for {amount}", { amount }),
    leaves: amount,
    arrives: t("{pot} if you win", { pot }),
    when: t("At once. It comes back if nobody sits down."),
    fee: t("None"),
  });
  return enter(server, ready, owner, store);
}

/** Lets this browser play at the player's seat, in the place of another device. */
export async function playOnHere(session: SessionId): Promise<void> {
  const owner = player.value;
  const found = await apiOf(server).session(session);
  const seat = found?.players.find((each) => each.owner === owner?.address.toLowerCase());
  if (owner === undefined || seat === undefined) throw new ServerError("UNKNOWN_LEAF");
  await takeOverSeat(server, requireNetwork(), owner, store, session, seat);
}

/** Formats an amount of layer 1's coin. */
export const money = (wei: bigint): string => amountText(wei, coin());

/** Returns the player by the session key in this browser, without a prompt. Its parameters are those of `returning`. */
export async function knownGuest(account?: number, reader?: SequencerApi): Promise<Guest | undefined> {
  return player.value && returning(server, requireNetwork(), player.value.address, store, account, reader);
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
  await leaveBrowser(requireNetwork(), address, known, store);
  await signOut(address);
}
