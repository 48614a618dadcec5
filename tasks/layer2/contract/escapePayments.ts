import { ZeroAddress, getAddress, getBytes, hexlify, keccak256, type TransactionReceipt } from "ethers";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { decodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { decodeLeaf, type Leaf, type LeafOf } from "../../../protocol/layer2/ledger/leaves";
import type { ProvenLeaf, Replica } from "../../../relayer/layer2/replica/replica";
import { abiBatch, firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import { earningsOf } from "../earnings";
import { formatterOf } from "../../currency";
import { TaskError } from "../../taskError";
import type { Session } from "../../session";
import { previewCall, submitUnlessReverting, unlessReverting, type Call } from "../../transactions/submit";
import { currentDryRun } from "../../dryRun/dryRun";

/** A vault call that pays out a state leaf or an L1 queue entry: its description and its calldata. */
interface Payment {
  readonly what: string;
  readonly data: string;
  /** The number of accounts that the call pays, if more work follows a payment. */
  readonly recipients?: number;
}

interface Scene {
  readonly session: Session;
  readonly contracts: RollupContracts;
  readonly replica: Replica;
  /** The owner whose funds are paid out, or undefined to pay out everyone's. */
  readonly owner: string | undefined;
  /** Collects a sentence for each payment whose funds stayed in the vault, in whole or in part. */
  readonly failures: string[];
}

/** Anyone can send these calls, so a dry run needs neither an account nor funds. */
async function send({ session, owner }: Scene, what: string, call: Call): ReturnType<typeof submitUnlessReverting> {
  const dryRun = currentDryRun();
  if (dryRun === undefined) return submitUnlessReverting(session, what, call);
  const from = session.from ?? (await session.signerAtHand())?.address ?? owner ?? ZeroAddress;
  return unlessReverting(async () => {
    await previewCall(session, dryRun, { what, call }, from);
    return {};
  });
}

/**
 * Freezes the rollup at its last final batch, unless it is already frozen. Throws if the frozen batch differs from the
 * replica's last final batch.
 */
export async function end(scene: Scene): Promise<void> {
  const { contracts, replica } = scene;
  const { rollup } = contracts;
  const [last, next] = replica.batches;
  if (last === undefined) {
    throw new TypeError("internal error: the replica has no batches, but it must always hold the last final batch");
  }
  const head = await rollup.head();
  if (!head.frozen) {
    const ignored = firstBatch({ number: 0n, timestamp: 0n });
    const batches = [abiBatch(last.batch), abiBatch(next?.batch ?? ignored)];
    const data = rollup.interface.encodeFunctionData("freeze", batches as never);
    const what = `Permanently freeze layer 2 at batch ${last.batch.number}, the last final batch`;
    const result = await send(scene, what, { to: await rollup.getAddress(), data });
    // Anyone can freeze the rollup first, and then a revert is no failure.
    if ("revert" in result && !(await rollup.head()).frozen) throw new TaskError(result.revert);
    const dryRun = currentDryRun();
    if (dryRun !== undefined) {
      dryRun.hasPrerequisite = true;
      return;
    }
  }
  const { number } = await rollup.head();
  if (number !== last.batch.number || (await rollup.batchHashOf(number)) !== last.hash) {
    throw new TaskError(`Layer 2 was frozen at batch ${number}, which is not final on layer 1 yet. Try again later.`);
  }
}

/**
 * Pays out every unclaimed leaf of the final state that belongs to the selected owner, or to anyone if no owner is
 * selected. Returns the indexes of the paid leaves.
 */
export async function payLeaves(scene: Scene): Promise<readonly number[]> {
  const { contracts, replica } = scene;
  const { vault } = contracts;
  const paid: number[] = [];
  for (let index = 1; index < replica.final.batch.state.nextLeaf; index++) {
    const payment = await paymentOf(scene, index);
    if (payment === undefined || (await vault.isClaimed(index))) continue;
    const what = `Leaf ${index}: ${payment.what}`;
    if (await pay(scene, { ...payment, what }, () => vault.isClaimed(index))) paid.push(index);
  }
  return paid;
}

/**
 * Sends a payment. Returns false if it reverted.
 *
 * @param isPaid Reads whether the payment has been made. Anyone can make it first, and then a revert is no failure.
 */
async function pay(scene: Scene, { what, ...call }: Payment, isPaid: () => Promise<boolean>): Promise<boolean> {
  const { contracts, failures } = scene;
  const to = await contracts.vault.getAddress();
  const result = await send(scene, what, { ...call, to });
  if ("revert" in result) {
    if (!(await isPaid())) failures.push(`${what}: ${result.revert}`);
    return false;
  }
  if (result.receipt === undefined) return true;
  for (const reason of withheldIn(scene, result.receipt, to, call.data)) failures.push(`${what}: ${reason}`);
  return true;
}

/**
 * Describes the funds that the vault kept although the call with this calldata succeeded. If an owner is selected, the
 * other players of a session do not count.
 */
function withheldIn({ owner }: Scene, { logs }: TransactionReceipt, vault: string, data: string): readonly string[] {
  const events = logs.filter(({ address }) => address === vault).map((log) => ROLLUP_VAULT.parseLog(log));
  const unpaid: string[] = [];
  for (const event of events) {
    if (event?.name === "PayoutDeferred") unpaid.push(event.args.account);
    if (event?.name === "ItemsOwed") unpaid.push(event.args.owner);
  }
  const reasons = unpaid
    .filter((account) => owner === undefined || account === owner)
    .map((account) => `The transfer to ${account} failed. It can collect this with payouts --withdraw --to <address>.`);
  const claimsFees = ROLLUP_VAULT.parseTransaction({ data })?.name === "claimFees";
  if (claimsFees && !events.some((event) => event?.name === "FeesClaimed")) {
    reasons.push("Only the royalties were paid. The fees can be claimed once the revenue splitter allows the token.");
  }
  return reasons;
}

function read({ replica }: Scene, index: number): (ProvenLeaf & { readonly content: Leaf }) | undefined {
  const proven = replica.prove(index, "final");
  const content = proven && decodeLeaf(proven.leaf);
  return proven === undefined || content === undefined ? undefined : { ...proven, content };
}

/** Reads a leaf that another leaf refers to, and throws if it is not of the expected kind. */
function named<Kind extends Leaf["kind"]>(scene: Scene, index: number, kind: Kind) {
  const found = read(scene, index);
  if (found?.content.kind !== kind) throw new TypeError(`Expected leaf ${index} to be of kind ${kind}`);
  return found as ProvenLeaf & { readonly content: Extract<Leaf, { readonly kind: Kind }> };
}

/**
 * Builds the vault call that pays out a leaf. Returns undefined if the leaf has no funds, or does not belong to the
 * selected owner.
 */
async function paymentOf(scene: Scene, index: number): Promise<Payment | undefined> {
  const { contracts, replica } = scene;
  const found = read(scene, index);
  if (found === undefined) return undefined;
  const { content } = found;
  const { interface: abi } = contracts.vault;
  const batch = abiBatch(replica.final.batch) as never;
  const leaf = proofOf(found);
  switch (content.kind) {
    case "Account":
    case "FinishedSession":
      return undefined;
    case "Balance":
    case "Item":
    case "Allowance": {
      const account = named(scene, content.account, "Account");
      if (content.amount === 0n || !isOf(scene, account.content.owner)) return undefined;
      const data = abi.encodeFunctionData("escape", [batch, leaf, proofOf(account)] as never);
      return { what: await pays(scene, content, account.content.owner), data };
    }
    case "Session": {
      const seats = content.seats.slice(0, content.joined).map(({ balance }) => named(scene, balance, "Balance"));
      const accounts = seats.map(({ content: { account } }) => named(scene, account, "Account"));
      if (!accounts.some(({ content: { owner } }) => isOf(scene, owner))) return undefined;
      const game = named(scene, content.game, "Game");
      const players = [seats.map(proofOf), accounts.map(proofOf)];
      const data = abi.encodeFunctionData("escapeSession", [batch, leaf, proofOf(game), ...players] as never);
      const what = `pay the ${content.joined} players of a session according to the game's rules`;
      return { what, data, recipients: content.joined };
    }
    case "Game":
    case "FeeExit":
    case "Market":
    case "MarketExit": {
      const { amount, earner } = earningsOf(content);
      if (amount === 0n || scene.owner !== undefined) return undefined;
      const earned = await showAmount(scene, content.asset, amount);
      const data = abi.encodeFunctionData("claimFees", [batch, leaf] as never);
      return { what: `pay out ${earned} that ${earner} has earned`, data, recipients: 1 };
    }
    case "Exit":
    case "ItemExit": {
      const fill = content.kind === "Exit" ? await contracts.vault.fillOf(keccak256(found.leaf)) : undefined;
      const paid = fill === undefined || fill.payer === ZeroAddress ? content.receiver : getBytes(fill.payer);
      if (!isOf(scene, content.owner) && !isOf(scene, paid)) return undefined;
      const data = abi.encodeFunctionData("claimExit", [batch, leaf] as never);
      return { what: await pays(scene, content, paid), data };
    }
  }
}

const isOf = ({ owner }: Scene, address: Uint8Array): boolean =>
  owner === undefined || getAddress(hexlify(address)) === owner;

type PayableLeaf = LeafOf<"Balance"> | LeafOf<"Item"> | LeafOf<"Allowance"> | LeafOf<"Exit"> | LeafOf<"ItemExit">;

async function pays(scene: Scene, held: PayableLeaf, to: Uint8Array): Promise<string> {
  const { amount } = held;
  const what = "asset" in held ? await showAmount(scene, held.asset, amount) : `${amount} × item ${held.id}`;
  return `pay ${what} to ${getAddress(hexlify(to))}`;
}

async function showAmount({ session, contracts }: Scene, asset: number, amount: bigint): Promise<string> {
  const show = await formatterOf(session, await contracts.vault.tokenOf(asset));
  return show(amount);
}

function proofOf({ index, leaf, siblings }: ProvenLeaf): object {
  return { index, leaf: hexlify(leaf), siblings: siblings.map((sibling) => hexlify(sibling)) };
}

/**
 * Refunds the deposits of L1 queue entries that the last final state does not include, and returns their entry numbers.
 */
export async function refund(scene: Scene, waiting: ReadonlyMap<bigint, Uint8Array>): Promise<readonly bigint[]> {
  const { vault } = scene.contracts;
  const refunded: bigint[] = [];
  for (const [number, bytes] of waiting) {
    const entry = decodeL1QueueEntry(bytes);
    if (entry === undefined || !("to" in entry)) continue;
    const to = getAddress(hexlify(entry.to));
    if ((scene.owner !== undefined && scene.owner !== to) || (await vault.isRefunded(number))) continue;
    const what = `L1 queue entry ${number}: refund the deposit to ${to}`;
    const data = vault.interface.encodeFunctionData("refund", [number, bytes]);
    if (await pay(scene, { what, data }, () => vault.isRefunded(number))) refunded.push(number);
  }
  return refunded;
}
