import { RpcError } from "../chain/endpoints/rpc";
import { describeError } from "../errors";

/**
 * The reason why a node rejected a raw transaction, normalized across node implementations. `busy` means that the node
 * is temporarily accepting nothing. `other` means that it will never accept this transaction.
 */
export type BroadcastRejection =
  | "known"
  | "nonceUsed"
  | "nonceAhead"
  | "underpriced"
  | "reserved"
  | "insufficientFunds"
  | "busy"
  | "other";

/** Error codes of rate limits: EIP-1474, and common extensions of providers. */
const BUSY_CODES: ReadonlySet<number> = new Set([429, -32_005, -32_007, -32_016]);

const KINDS: readonly (readonly [BroadcastRejection, RegExp])[] = [
  [
    "known",
    /already ?known|already imported|known transaction|already in (the )?(mem)?pool|transaction already exists|existing txn? with same hash/i,
  ],
  ["nonceUsed", /nonce (is )?too low|nonce has already been used|old ?nonce|invalid nonce; got/i],
  ["nonceAhead", /nonce (is )?too (high|far)|nonce ?gap|NonceTooFar|gapped|can't be queued/i],
  [
    "underpriced",
    /underpriced|price below minimum|fee ?too ?low|gas price too low|less than block (base|blob)|too low for the next block|could not replace existing|ReplacementNotAllowed/i,
  ],
  // Nodes keep blob transactions in a separate pool, and an account cannot have both kinds pending (geth, BSC).
  ["reserved", /already reserved|PendingTxsOfOtherType|pending txs of other type/i],
  ["insufficientFunds", /insufficient ?(funds|balance)|doesn't have enough funds|not enough balance/i],
  [
    "busy",
    /pool is full|too many|rate.?limit|request limit|in-flight transaction limit|capacity|throttl|time(d)? ?out|deadline exceeded|try again|overloaded|temporar|unavailable|syncing/i,
  ],
];

export function classifyRejection(error: unknown): BroadcastRejection {
  if (error instanceof RpcError && BUSY_CODES.has(error.code)) return "busy";
  const message = describeError(error);
  return KINDS.find(([, pattern]) => pattern.test(message))?.[0] ?? "other";
}

/** Extracts the minimum tip, in wei per gas, from an `underpriced` error message (geth and BSC). */
export function minPriceOf(error: unknown): bigint | undefined {
  const named = /minimum needed:? (\d{1,30})\b/.exec(describeError(error))?.[1];
  return named === undefined ? undefined : BigInt(named);
}
