/** A node's response to `eth_sendRawTransaction`, with its JSON-RPC error code if there is one. */
interface PoolError {
  readonly code?: number;
  readonly message: string;
}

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

/** Matches permanent errors whose wording or code resembles that of a temporary one. */
const INVALID =
  /too many blobs|blob limit exceeded|exceeds block gas limit|gas limit cap exceeded|not authorized to send/i;

/**
 * The error messages of transaction pools, which every sender classifies with this list. It covers geth, BSC, reth,
 * Erigon, Nethermind, Besu, anvil and Hardhat. The first match counts.
 */
const KINDS: readonly (readonly [BroadcastRejection, RegExp])[] = [
  [
    "known",
    /already ?known|already imported|\bknown transaction|already in (the )?(mem)?pool|transaction already exists|existing txn? with same hash/i,
  ],
  ["nonceUsed", /nonce (is )?too low|nonce has already been used|old ?nonce|invalid nonce; got/i],
  [
    "nonceAhead",
    /nonce (is )?too (high|far|distant)|nonce ?gap|NonceTooFar|gapped|can't be queued|with a lower nonce exists/i,
  ],
  [
    "underpriced",
    /underpriced|(price|fee) below (configured )?minimum|below current (blob )?base fee|fee ?too ?low|gas price too low|less than block (base|blob)|too low for the next block|could not replace existing|ReplacementNotAllowed/i,
  ],
  // Nodes keep blob transactions in a separate pool, and an account cannot have both kinds pending (geth, BSC). A
  // pending EIP-7702 authorization reserves its account in the same way.
  [
    "reserved",
    /already reserved|PendingTxsOf(Other|Conflicting)Type|pending txs of other type|pending transaction type conflict|authority has pending|replace blob-txn/i,
  ],
  ["insufficientFunds", /insufficient ?(funds|balance)|doesn't have enough funds|not enough balance|upfront cost/i],
  // The pool is full, or has as many transactions from this account as it allows.
  ["busy", /pool is full|in-flight transaction limit|account limit exceeded|spammer|tries to replace pending/i],
  // The node or its provider is overloaded or not ready.
  [
    "busy",
    /too many|rate.?limit|request limit|capacity|throttl|timed?[ -]?out|deadline exceeded|try again|overloaded|temporar|unavailable|syncing|sync is still in progress|pool not enabled/i,
  ],
];

/** Classifies the error with which a node rejected a transaction. An unknown error counts as `other`. */
export function classifyRejection({ code, message }: PoolError): BroadcastRejection {
  if (INVALID.test(message)) return "other";
  if (code !== undefined && BUSY_CODES.has(code)) return "busy";
  return KINDS.find(([, pattern]) => pattern.test(message))?.[0] ?? "other";
}

/** Matches the minimum tip in an error of geth, reth or Nethermind. */
const MIN_TIP = /(?:minimum needed:?|minimum required priority fee|needs to be at least) (\d{1,30})\b/;

/** Extracts the minimum tip, in wei per gas, from an `underpriced` error message. */
export function minPriceOf({ message }: PoolError): bigint | undefined {
  // geth names the minimum price of blob gas with the same words.
  if (message.includes("blob fee cap")) return undefined;
  const named = MIN_TIP.exec(message)?.[1];
  return named === undefined ? undefined : BigInt(named);
}
