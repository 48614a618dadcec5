import { dataSlice, id, toQuantity } from "ethers";
import { ACCOUNT_EVENTS } from "../../../protocol/abi/accountEvents";
import { isSameAddress } from "../ui/text";
import type { Chain } from "./chain";
import { eventsOf } from "./events";
import { RpcError } from "./rpc";
import type { Site } from "./site";

const SAFE_SUCCESS = ACCOUNT_EVENTS.getEvent("ExecutionSuccess").topicHash;
const SAFE_FAILURE = ACCOUNT_EVENTS.getEvent("ExecutionFailure").topicHash;
/**
 * Topic of the ERC-4337 `UserOperationEvent`, which is emitted by the entry point contract that the bundle calls. The
 * event's second indexed argument is the account, and the second word of its data is the success flag.
 */
const USER_OPERATION = ACCOUNT_EVENTS.getEvent("UserOperationEvent").topicHash;
/**
 * How many of an account's most recent transactions with events are searched for the execution of a multisig proposal.
 */
const CANDIDATES = 8;

export interface ReceiptLog {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

export interface Receipt {
  readonly status: string;
  readonly blockNumber: string;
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

/** Identifies the call that an account was asked to make. */
export interface Asked {
  readonly to: string;
  /** Hash of the call's recipient, data and value. */
  readonly digest: string;
  /** True for a plain native token transfer, which emits no event. */
  readonly isPlain: boolean;
}

export const askedOf = (to: string, data: string, value: bigint): Asked => ({
  to,
  digest: id([to, data, value].join().toLowerCase()),
  isPlain: data === "0x",
});

/**
 * Returns true if a receipt shows that an account's call succeeded. A contract account's call runs inside someone
 * else's transaction, which can succeed even if the call fails. In that case, the receipt must have no failure event
 * and, except for a plain transfer, must have an event from the called contract.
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

/**
 * Returns the hash of the transaction in which a Safe executed a proposal. It finds the transaction by the Safe's
 * execution event, which contains the proposal's hash.
 */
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

/**
 * Finds the transaction that used an account's nonce, by binary search over the blocks since `sinceBlock`. Returns
 * undefined if the RPC endpoint no longer has the state of that block.
 */
export async function userOfNonce(
  { rpc }: Chain,
  account: string,
  nonce: number,
  sinceBlock: number,
): Promise<RpcTransaction | undefined> {
  const blockAt = <Block>(tag: string, isWhole: boolean) => rpc<Block>("eth_getBlockByNumber", tag, isWhole);
  let before = sinceBlock;
  let after = Number((await blockAt<{ readonly number: string }>("latest", false)).number);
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
