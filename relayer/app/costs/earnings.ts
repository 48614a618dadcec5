import { zeroPadValue } from "ethers";
import { DELEGATION } from "../../../protocol/abi/delegation";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import type { LogHistory } from "../../../runtime/chain/logs/logHistory";
import type { ChainLog } from "../../../runtime/ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import type { ChainConfig } from "../../config/config";
import { dayOf, reasonOf, type Gap, type Period } from "./period";

/** An amount that a contract has credited to an account. A commission is in COS, and all others are in wei. */
export interface Credit {
  readonly source: "deliveryFees" | "fraudProofRewards" | "postingRepayments" | "commission";
  readonly account: string;
  readonly amount: bigint;
}

export interface Earnings {
  readonly credits: readonly (Credit & { readonly day: bigint })[];
  /** The transactions in which the accounts have withdrawn a payout or changed a bond. */
  readonly transactions: readonly string[];
  readonly gaps: readonly Gap[];
}

const FEES_CREDITED = GATEWAY.getEvent("FeesCredited").topicHash;
const POSTING_REPAID = ROLLUP_VAULT.getEvent("PostingRepaid").topicHash;
const FRAUD_PROVEN = ROLLUP.getEvent("FraudProven").topicHash;
const REWARD_CREDITED = DELEGATION.getEvent("RewardCredited").topicHash;
/** The events of the tasks that an operator runs with the sender's key. Their first argument is the caller. */
const OWN_CALLS = (["PayoutWithdrawn", "BondPaid", "LeavingAnnounced", "BondWithdrawn"] as const).map(
  (name) => ROLLUP.getEvent(name).topicHash,
);

function creditOf(log: ChainLog): Credit | undefined {
  switch (log.topics[0]) {
    case FEES_CREDITED: {
      const { payee, amount } = GATEWAY.decodeEventLog("FeesCredited", log);
      return { source: "deliveryFees", account: payee, amount };
    }
    case POSTING_REPAID: {
      const { receiver, amount } = ROLLUP_VAULT.decodeEventLog("PostingRepaid", log);
      return { source: "postingRepayments", account: receiver, amount };
    }
    case FRAUD_PROVEN: {
      const { prover, reward } = ROLLUP.decodeEventLog("FraudProven", log);
      return { source: "fraudProofRewards", account: prover, amount: reward };
    }
    case REWARD_CREDITED: {
      const { validator, commission } = DELEGATION.decodeEventLog("RewardCredited", log);
      return { source: "commission", account: validator, amount: commission };
    }
    default:
      return undefined;
  }
}

function filtersOf({ contracts }: ChainConfig, accounts: readonly string[]): readonly LogFilter[] {
  const addressesOf = (...names: readonly string[]) => names.flatMap((name) => contracts[name]?.address ?? []);
  const byAccount = {
    address: addressesOf("Gateway", "Rollup", "RollupVault"),
    topics: [[FEES_CREDITED, POSTING_REPAID, ...OWN_CALLS], accounts.map((account) => zeroPadValue(account, 32))],
  };
  // These events have the account in another place. They are rare enough to read them for all accounts.
  const rare = { address: addressesOf("Rollup", "Delegation"), topics: [[FRAUD_PROVEN, REWARD_CREDITED]] };
  return accounts.length === 0 ? [] : [byAccount, rare].filter(({ address }) => address.length > 0);
}

/**
 * Reads what the contracts have credited to some accounts in a period.
 * @param accounts Checksummed addresses.
 */
export async function readEarnings(
  chain: ChainConfig,
  history: LogHistory,
  period: Period,
  accounts: readonly string[],
): Promise<Earnings> {
  const gapUntil = (to: bigint, reason: string): Gap => ({ of: "earnings", from: period.from, to, reason });
  try {
    const { logs, from, failure } = await searchAll(history, filtersOf(chain, accounts), period);
    const credited = logs.flatMap((log) => {
      const credit = creditOf(log);
      const isOwn = credit !== undefined && credit.amount > 0n && accounts.includes(credit.account);
      return isOwn ? [{ credit, block: log.blockNumber }] : [];
    });
    const days = await daysOf(
      history,
      credited.map(({ block }) => block),
    );
    const credits = credited.map(({ credit, block }) => ({ ...credit, day: days.get(block) as bigint }));
    const calls = logs.filter(({ topics: [topic = ""] }) => OWN_CALLS.includes(topic));
    const transactions = calls.map(({ transactionHash }) => transactionHash);
    if (failure === undefined) return { credits, transactions, gaps: [] };
    const readFrom = from > period.finalBlock ? undefined : await history.timeOf(from);
    const reason = `the logs before block ${from} could not be read (${failure})`;
    return { credits, transactions, gaps: [gapUntil(readFrom ?? period.to, reason)] };
  } catch (error) {
    const reason = `the logs could not be read (${reasonOf(error)})`;
    return { credits: [], transactions: [], gaps: [gapUntil(period.to, reason)] };
  }
}

/** Searches the period with each filter. The logs are complete from block `from`, and `failure` says why not before. */
async function searchAll(history: LogHistory, filters: readonly LogFilter[], { firstBlock, finalBlock }: Period) {
  let logs: readonly ChainLog[] = [];
  let from = firstBlock.to;
  let failure = firstBlock.from < from ? "the node does not serve their blocks" : undefined;
  for (const filter of filters) {
    const search = await history.search(filter, { from, to: finalBlock });
    logs = logs.concat(search.logs);
    if (search.failure === undefined) continue;
    from = search.from;
    failure = reasonOf(search.failure);
  }
  return { logs, from, failure };
}

/** Finds the day of each block. It bisects the list, so that it requests only a few headers for each day. */
async function daysOf(history: LogHistory, blocks: readonly bigint[]): Promise<ReadonlyMap<bigint, bigint>> {
  const sorted = [...new Set(blocks)].sort((a, b) => Number(a - b));
  const days = new Map<bigint, bigint>();
  const dayAt = async (index: number): Promise<bigint> => {
    const block = sorted[index] as bigint;
    const known = days.get(block);
    if (known !== undefined) return known;
    const time = await history.timeOf(block);
    if (time === undefined) throw new Error(`the node does not serve block ${block}`);
    days.set(block, dayOf(time));
    return dayOf(time);
  };
  const fill = async (low: number, high: number): Promise<void> => {
    const day = await dayAt(low);
    if (day === (await dayAt(high))) return sorted.slice(low, high).forEach((block) => days.set(block, day));
    const middle = Math.floor((low + high) / 2);
    await fill(low, middle);
    await fill(middle + 1, high);
  };
  if (sorted.length > 0) await fill(0, sorted.length - 1);
  return days;
}
