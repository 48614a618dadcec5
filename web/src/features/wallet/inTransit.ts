import { ZeroAddress, keccak256 } from "ethers";
import { ROLLUP_VAULT } from "../../../../protocol/abi/rollupVault";
import { exitBytes } from "../../../../sdk/layer2/exit";
import type { LeafNamed } from "../../../../sdk/layer2/sequencerApi";
import { askSponsor } from "../../../../sdk/site/sponsor";
import { listReaderOf } from "../../chain/batchedReads";
import { emittedIn } from "../../chain/emitted";
import { amountOf, gather, type Position } from "../../chain/position";
import type { Site } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { chainSeconds } from "../../../../sdk/site/server";
import { amountText, isSameAddress, momentText, exactText } from "../../ui/text";
import { itemName } from "../../chain/itemName";
import { sequencerOf, unitOf, vaultOf } from "../../chain/layer2";
import { t } from "../../ui/language";

/** A fast withdrawal is expected to be filled within this time after its batch is posted. */
const FILL_SECONDS = 120n;

type AnyExit = LeafNamed<"Exit" | "ItemExit">;

/** Returns the connected account's deposits and withdrawals that are on their way or have just arrived. */
export async function inTransit(user: ConnectedAccount): Promise<readonly Position[]> {
  return (await Promise.all([recentDeposits(user), pendingWithdrawals(user)])).flat();
}

/** Returns the deposits that were sent from this browser and that layer 2 has not credited yet. */
export async function pendingDeposits(user: ConnectedAccount): Promise<readonly Position[]> {
  return (await recentDeposits(user)).filter(({ isMoving }) => isMoving);
}

/** Returns the pending deposits, and those that were credited while this page was open. */
async function recentDeposits({ site, address, journal }: ConnectedAccount): Promise<readonly Position[]> {
  const { pending } = await sequencerOf(site).info();
  return journal.entries().flatMap(({ id, logs = [] }): Position[] => {
    const { args } = emittedIn({ logs }, [site.contracts.RollupVault], ROLLUP_VAULT, "Deposited")[0] ?? {};
    if (args === undefined || !isSameAddress(args.to, address)) return [];
    const holds = amountOf(args.amount, unitOf(site, Number(args.asset)));
    const names = { key: id, title: t("Deposit of {amount}", { amount: amountText(holds.amount, holds) }) };
    if (args.entry < pending.queue) return site.awaited.has(id) ? [{ ...names, state: t("Arrived.") }] : [];
    site.awaited.add(id);
    return [{ ...names, state: t("Confirmed. It will be in your game balance shortly."), holds, isMoving: true }];
  });
}

/**
 * Returns the withdrawals that layer 1 has not paid out yet, and those that were paid while this page was open. The
 * newest one is also listed for as long as it offers a fee, so that a user who comes back sees that it was paid.
 */
export async function pendingWithdrawals(user: ConnectedAccount): Promise<readonly Position[]> {
  const { site, address } = user;
  const leaves = (await sequencerOf(site).exitsOf(address.toLowerCase())).toReversed();
  const [newest] = leaves;
  if (newest?.kind === "Exit" && chainSeconds(site.network) < newest.fillDeadline) site.awaited.add(newest.index);
  return gather(leaves, (exit) => withdrawalPosition(user, exit));
}

async function withdrawalPosition(user: ConnectedAccount, exit: AnyExit): Promise<readonly Position[]> {
  const { site, address } = user;
  const holds = exit.kind === "Exit" ? amountOf(exit.amount - exit.fee, unitOf(site, exit.asset)) : undefined;
  const amount =
    exit.kind === "Exit"
      ? amountText(exit.amount, unitOf(site, exit.asset))
      : `${exit.amount} × ${await itemName(site, exit.id)}`;
  const names = {
    key: `exit-${exit.index}`,
    title: t("Withdrawal of {amount}", { amount }),
    link: `/explorer/leaves/${exit.index}`,
  };
  if (await isPaid(site, exit)) {
    return site.awaited.has(exit.index) ? [{ ...names, state: await paidState(site, exit) }] : [];
  }
  site.awaited.add(exit.index);
  const progress = await withdrawalState(user, exit, amount);
  // The sponsor rejects this request until the withdrawal is in a posted batch.
  if (exit.kind === "Exit" && exit.asset === 0) {
    askSponsor(site.server, "claims", { leaf: exit.index }).catch(() => undefined);
  }
  return [{ ...names, ...progress, holds: isSameAddress(exit.receiver, address) ? holds : undefined }];
}

/**
 * Returns the status text for a withdrawal that was paid out. If the recipient rejected the native token transfer, the
 * vault holds the funds until the recipient withdraws them.
 */
async function paidState(site: Site, exit: AnyExit): Promise<string> {
  const isNative = exit.kind === "Exit" && exit.asset === 0;
  if (!isNative || (await vaultOf(site).read("owed", [exit.receiver, ZeroAddress])) === 0n) return t("Paid");
  return t("The recipient rejected the payment and must withdraw it from the vault.");
}

/** Returns true if a withdrawal has been paid out on layer 1, either by a claim or as a fast withdrawal. */
async function isPaid(site: Site, exit: AnyExit): Promise<boolean> {
  const id = exit.kind === "Exit" ? keccak256(exitBytes(exit)) : exit.index;
  if (site.finished.has(id)) return true;
  const vault = vaultOf(site);
  const reader = listReaderOf(site.home);
  const [payer, isClaimed] =
    typeof id === "string"
      ? await vault.readWith(reader, "fillOf", [id])
      : [ZeroAddress, await vault.readWith(reader, "isClaimed", [id])];
  if (isClaimed || payer !== ZeroAddress) site.finished.add(id);
  return site.finished.has(id);
}

async function withdrawalState(
  { site, store }: ConnectedAccount,
  exit: AnyExit,
  amount: string,
): Promise<Omit<Position, "key" | "title">> {
  const api = sequencerOf(site);
  const { index: leaf, receiver } = exit;
  const final = await api.proof(leaf, "final");
  // Check that the proof is for this withdrawal, because the vault pays out whatever the proven leaf specifies.
  if (final !== undefined && (exit.kind !== "Exit" || final.leaf === exitBytes(exit))) {
    const action = {
      label: t("Claim {amount}", { amount }),
      call: vaultOf(site).call("claimExit", [final.batch, final]),
      terms: {
        arrives: exit.kind === "Exit" ? exactText(exit.amount, unitOf(site, exit.asset)) : amount,
        to: receiver,
      },
    };
    return { state: t("Ready to claim. It can be paid only to {receiver}.", { receiver }), action };
  }
  // Proofs always refer to the newest batch, so store the posting time from the first proof seen.
  const key = `exit:${site.network.id}:${leaf}`;
  const postedAt = store.getItem(key) ?? (await api.proof(leaf, "posted"))?.batch.postedAt;
  if (postedAt !== undefined) store.setItem(key, `${postedAt}`);
  const now = BigInt(chainSeconds(site.network));
  const from = BigInt(postedAt ?? now);
  const until = from + BigInt(site.network.challengeSeconds);
  const processing = { state: t("Processing. You can close this page."), isMoving: true };
  if (exit.kind === "Exit" && exit.fee > 0n && now < from + FILL_SECONDS) return processing;
  // The dates are an estimate until the batch is posted. Adding them only then would move the page.
  if (postedAt === undefined) return { ...processing, lock: { from, until } };
  const time = momentText(until);
  return {
    state: t("Processing. If it is not paid sooner, you can claim it after {time}.", { time }),
    lock: { from, until },
  };
}
