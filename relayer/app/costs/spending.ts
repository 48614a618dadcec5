import { quantity, toQuantity } from "../../../runtime/chain/endpoints/quantity";
import { schemaVersion } from "../../../runtime/sql/migrate";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import type { TransactionCost } from "../../store/repositories/costRepository";
import type { Store } from "../../store/store";
import { STORE_SCHEMA, VERSION_WITH_COSTS } from "../../store/storeSchema";
import type { ChainAccess } from "../chainAccess";
import { CostReader } from "./costReader";
import { reasonOf, type Gap, type Period } from "./period";

/** The number of transactions whose receipts are requested at once. */
const AT_ONCE = 4;

export interface SpendingDeps {
  readonly store: Store;
  readonly access: ChainAccess;
  readonly period: Period;
  readonly signal: AbortSignal;
}

export interface Spending {
  readonly sender: string;
  readonly costs: readonly TransactionCost[];
  readonly gaps: readonly Gap[];
}

/** The nonces `first` to `end - 1` that an account may have used in the period, and the costs that are known so far. */
interface Nonces {
  first: bigint;
  readonly end: bigint;
  readonly costs: Map<bigint, TransactionCost>;
}

/**
 * Reads what an account has spent in a period. Its nonces are consecutive, so a transaction that cannot be found always
 * shows up as a gap.
 * @param others The hashes of transactions that the account may have sent without the relayer, such as withdrawals.
 */
export async function readSpending(deps: SpendingDeps, sender: string, others: readonly string[]): Promise<Spending> {
  const { store, access, period, signal } = deps;
  const account = { chainId: access.config.chainId, sender };
  const reader = new CostReader(access, period.finalBlock, signal);
  try {
    const nonces = await noncesOf(deps, sender);
    if ((await schemaVersion(store.engine, STORE_SCHEMA)) >= VERSION_WITH_COSTS) {
      for (const cost of await store.costs.since(account, period.from)) add(nonces, period, cost);
    }
    await addUnrecorded(deps, reader, account, nonces);
    const known = new Set(nonces.costs.values().map(({ hash }) => hash));
    for (const hash of new Set(others).difference(known)) add(nonces, period, await reader.sentBy(sender, hash));
    const costs = [...nonces.costs.values()].sort((a, b) => Number(a.nonce - b.nonce));
    return { sender, costs, gaps: gapsAround(costs, nonces, period, sender) };
  } catch (error) {
    const reason = `the transactions of ${sender} could not be read (${reasonOf(error)})`;
    return { sender, costs: [], gaps: [{ of: "spending", from: period.from, to: period.to, reason }] };
  }
}

async function noncesOf({ access, period, signal }: SpendingDeps, sender: string): Promise<Nonces> {
  const countAt = async (block: bigint): Promise<bigint> =>
    quantity(await access.request("eth_getTransactionCount", [sender, toQuantity(block)], signal), "nonce");
  const end = await countAt(period.finalBlock);
  const before = period.firstBlock.from - 1n;
  // Only an archive node has an old state. Without one, the last transaction before the period gives the same bound.
  const first = before < 0n ? 0n : await countAt(before).catch(() => 0n);
  return { first, end, costs: new Map() };
}

function add(nonces: Nonces, period: Period, cost: TransactionCost | undefined): void {
  if (cost === undefined || cost.nonce < nonces.first || cost.nonce >= nonces.end) return;
  if (cost.minedAt < period.from) nonces.first = cost.nonce + 1n;
  else nonces.costs.set(cost.nonce, cost);
}

/** Reads the receipts of the stored transactions that have no cost yet, from the newest to the start of the period. */
async function addUnrecorded(
  { store, period }: SpendingDeps,
  reader: CostReader,
  account: TransactionAccount,
  nonces: Nonces,
): Promise<void> {
  const signed = await store.costs.signedNonces(account, nonces.first);
  const wanted = signed.filter((nonce) => nonce < nonces.end && !nonces.costs.has(nonce));
  while ((wanted.at(-1) ?? -1n) >= nonces.first) {
    const next = wanted.splice(-AT_ONCE);
    const reading = next.map(async (nonce) => reader.minedOf(await store.costs.signedWith(account, nonce)));
    for (const cost of await Promise.all(reading)) add(nonces, period, cost);
  }
}

/** Returns a gap for each run of missing nonces. It lasts from the transaction before them to the one after them. */
function gapsAround(costs: readonly TransactionCost[], nonces: Nonces, period: Period, sender: string): readonly Gap[] {
  const gaps: Gap[] = [];
  let previous = { nonce: nonces.first - 1n, minedAt: period.from };
  for (const next of [...costs, { nonce: nonces.end, minedAt: period.to }]) {
    const first = previous.nonce + 1n;
    const last = next.nonce - 1n;
    if (first <= last) {
      const missing = first === last ? `nonce ${first}` : `nonces ${first} to ${last}`;
      const reason =
        `no receipt was found for ${missing} of ${sender}. Either the store or the RPC endpoints have pruned the ` +
        "data, or another program has used the account";
      gaps.push({ of: "spending", from: previous.minedAt, to: next.minedAt, reason });
    }
    previous = next;
  }
  return gaps;
}
