import { dataSlice, id, toQuantity } from "ethers";
import { ACCOUNT_EVENTS } from "../../../protocol/abi/accountEvents";
import { isSameAddress } from "../ui/text";
import type { Chain } from "./chain";
import { eventsOf } from "./events";
import { RpcError } from "./rpc";
import type { Site } from "./site";

const SAFE_SUCCESS = ACCOUNT_EVENTS.getEvent("ExecutionSuccess").topicHash;
const SAFE_FAILURE = ACCOUNT_EVENTS.getEvent("ExecutionFailure").topicHash;
/** ERC-4337, of the contract that the bundle calls. Its second topic is the account, and the second word of its data the success. */
const USER_OPERATION = ACCOUNT_EVENTS.getEvent("UserOperationEvent").topicHash;
/** Newest transactions with an account's events that are searched for a proposal. */
const CANDIDATES = 8;

export interface ReceiptLog {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

export interface Receipt {
  readonly status: string;
  readonly from: string;
  readonly to: string | null;
  readonly logs: readonly ReceiptLog[];
}

/** A transaction as JSON-RPC returns it. */
export interface RpcTransaction extends Readonly<
  Record<"hash" | "from" | "nonce" | "input" | "value" | "gas", string>
> {
  readonly to: string | null;
}

/** The call that an account was asked to make. */
export interface Asked {
  readonly to: string;
  /** Hash of receiver, data and value. */
  readonly digest: string;
  /** True for a payment of coins, which has no event. */
  readonly isPlain: boolean;
}

export const askedOf = (to: string, data: string, value: bigint): Asked => ({
  to,
  digest: id([to, data, value].join().toLowerCase()),
  isPlain: data === "0x",
});

/**
 * True if a receipt shows that an account's call succeeded. A contract account's call runs inside somebody else's
 * transaction, which also succeeds if the call fails; so the called contract must have emitted an event.
 */
export function hasSucceeded({ status, from, to, logs }: Receipt, account: string, asked: Asked): boolean {
  if (Number(status) !== 1) return false;
  if (isSameAddress(from, account) && isSameAddress(to, asked.to)) return true;
  const isFailure = ({ address, topics: [event, , sender], data }: ReceiptLog): boolean =>
    event === SAFE_FAILURE
      ? isSameAddress(address, account)
      : event === USER_OPERATION &&
        isSameAddress(to, address) &&
        BigInt(sender ?? 0) === BigInt(account) &&
        BigInt(dataSlice(data, 32, 64)) === 0n;
  return !logs.some(isFailure) && (asked.isPlain || logs.some(({ address }) => isSameAddress(address, asked.to)));
}

/** Finds the transaction in which a Safe executed a proposal: its own log names its hash. */
export async function executionOf(
  site: Site,
  { rpc, chainId }: Chain,
  account: string,
  proposal: string,
  sinceBlock: number,
): Promise<string | undefined> {
  const { rows } = await eventsOf(site, account, undefined, 1);
  const later = rows.filter((event) => event.chainId === chainId && event.block > sinceBlock);
  const hashes = [...new Set(later.map(({ transaction }) => transaction))].slice(0, CANDIDATES);
  const receipts = await Promise.all(hashes.map((hash) => rpc<Receipt | null>("eth_getTransactionReceipt", hash)));
  const names = ({ address, topics, data }: ReceiptLog): boolean =>
    isSameAddress(address, account) &&
    [SAFE_SUCCESS, SAFE_FAILURE].includes(topics[0] ?? "") &&
    `${topics}${data}`.includes(proposal.slice(2).toLowerCase());
  return hashes.find((_, at) => receipts[at]?.logs.some(names));
}

/** Finds the transaction that used a nonce, by bisection; undefined if the endpoint no longer has that block's state. */
export async function userOfNonce(
  { rpc }: Chain,
  account: string,
  nonce: number,
  sinceBlock: number,
): Promise<RpcTransaction | undefined> {
  const blockAt = <Block>(tag: string, isWhole: boolean) => rpc<Block>("eth_getBlockByNumber", tag, isWhole);
  let [before, after] = [sinceBlock, Number((await blockAt<{ readonly number: string }>("latest", false)).number)];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    const count = await rpc("eth_getTransactionCount", account, toQuantity(middle)).catch((error: unknown) => {
      if (error instanceof RpcError) return "0x0";
      throw error;
    });
    if (Number(count) > nonce) after = middle;
    else before = middle;
  }
  const { transactions } = await blockAt<{ readonly transactions: readonly RpcTransaction[] }>(toQuantity(after), true);
  return transactions.find((each) => isSameAddress(each.from, account) && Number(each.nonce) === nonce);
}
