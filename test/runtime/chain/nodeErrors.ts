import type { BroadcastRejection } from "../../../protocol/broadcastError";
import type { LogRejection } from "../../../sdk/chain/logs/logRejection";

/** An error of `eth_sendRawTransaction`. Its code is -32000 unless another one is given. */
type PoolError = readonly [
  message: string,
  kind: BroadcastRejection,
  more?: { readonly code?: number; readonly minPrice?: bigint },
];

/** An error of `eth_getLogs`. */
type LogError = readonly [message: string, kind: LogRejection, code?: number];

interface ClientErrors {
  readonly pool: readonly PoolError[];
  readonly logs?: readonly LogError[];
}

/** The error messages of each node client. Add only messages that a client's source or a real response contains. */
export const NODE_ERRORS: Readonly<Record<string, ClientErrors>> = {
  // bnb-chain/bsc: core/txpool, eth/filters and internal/ethapi.
  "geth and BSC": {
    pool: [
      ["already known", "known"],
      ["nonce too low: next nonce 1, tx nonce 0", "nonceUsed"],
      ["nonce too high: tx nonce 9, gapped nonce 3", "nonceAhead"],
      ["gapped-nonce tx from delegated accounts", "nonceAhead"],
      ["transaction underpriced", "underpriced"],
      ["transaction underpriced: gas tip cap 0, minimum needed 50000000", "underpriced", { minPrice: 50_000_000n }],
      [
        "transaction gas price below minimum: gas tip cap 50000000, minimum needed 100000000",
        "underpriced",
        { minPrice: 100_000_000n },
      ],
      ["transaction gas price below minimum: blob fee cap 0, minimum needed 1", "underpriced"],
      ["replacement transaction underpriced", "underpriced"],
      [
        "replacement transaction underpriced: new tx blob gas fee cap 4 < 3 queued + 100% replacement penalty",
        "underpriced",
      ],
      ["max fee per gas less than block base fee: address 0x00, maxFeePerGas: 1, baseFee: 2", "underpriced"],
      ["address already reserved", "reserved"],
      ["authority already reserved", "reserved"],
      ["insufficient funds for gas * price + value: balance 1, tx cost 2, overshot 1", "insufficientFunds"],
      ["txpool is full", "busy"],
      ["account limit exceeded: pooled 16 txs", "busy"],
      ["future transaction tries to replace pending", "busy"],
      ["in-flight transaction limit reached for delegated accounts", "busy"],
      ["request timed out", "busy", { code: -32_002 }],
      ["transaction gas limit too high (cap: 16777216, tx: 16777217)", "other"],
      ["exceeds block gas limit", "other"],
      ["intrinsic gas too low: gas 20000, minimum needed 21000", "other"],
      ["insufficient gas for floor data gas cost: gas 21000, minimum needed 21400", "other"],
      ["oversized data: transaction size 132204, limit 131072", "other"],
      ["invalid chain id for signer: have 56 want 97", "other"],
      ["too many blobs in transaction: have 7, permitted 6", "other"],
      ["blob transaction has too many blobs", "other"],
      ["transaction blob limit exceeded: blob count 7, limit 6", "other"],
      ["tx fee (2.00 ether) exceeds the configured cap (1.00 ether)", "other"],
      ["only replay-protected (EIP-155) transactions allowed over RPC", "other"],
      ["sender or to in black list", "other"],
    ],
    logs: [
      ["pruned history unavailable", "pruned", 4_444],
      ["failed to get logs for block #7 (0x1a2b3c..4d5e6f)", "pruned"],
      ["exceed maximum block range 5000", "rejected", -32_602],
      ["exceed max addresses or topics per search position", "rejected"],
    ],
  },
  // bnb-chain/reth: rpc-eth-types/src/error/mod.rs, rpc/src/eth/filter.rs and transaction-pool/src/error.rs.
  reth: {
    pool: [
      ["already known", "known"],
      ["nonce too low: next nonce 5, tx nonce 4", "nonceUsed"],
      ["nonce too high", "nonceAhead"],
      ["gapped-nonce tx from delegated accounts", "nonceAhead"],
      ["transaction underpriced", "underpriced"],
      ["replacement transaction underpriced", "underpriced"],
      [
        "transaction priority fee below minimum required priority fee 100000000",
        "underpriced",
        { minPrice: 100_000_000n },
      ],
      ["max fee per gas less than block base fee", "underpriced"],
      ["max fee per blob gas less than block blob gas fee", "underpriced"],
      ["address already reserved", "reserved"],
      ["authority already reserved", "reserved"],
      ["insufficient funds for gas * price + value: have 1 want 2", "insufficientFunds"],
      ["txpool is full", "busy"],
      ["in-flight transaction limit reached for delegated accounts", "busy"],
      ["exceeds block gas limit", "other"],
      ["exceeds max transaction gas limit", "other"],
      ["intrinsic gas too low", "other"],
      ["nonce has max value", "other"],
      ["invalid chain ID", "other"],
      ["max priority fee per gas higher than max fee per gas", "other"],
      ["tx fee (2 wei) exceeds the configured cap (1 wei)", "other"],
      ["too many blobs in transaction: have 7, permitted 6", "other"],
      ["unexpected eip-4844 sidecar after osaka", "other"],
    ],
    logs: [
      ["pruned history unavailable", "pruned"],
      ["pruned history unavailable: requested 5, earliest available 100", "pruned", 4_444],
      ["block #5 is not available, history has expired (earliest available: #100)", "pruned"],
      ["query exceeds max results 20000, retry with the range 1-9", "results", -32_602],
      ["query exceeds max block range 100000", "rejected", -32_602],
      ["block range extends beyond current head block: requested 9, head 8", "rejected", -32_602],
    ],
  },
  // The pool's discard reasons.
  Erigon: {
    pool: [
      ["already known", "known"],
      ["existing tx with same hash", "known"],
      ["existing txn with same hash", "known"],
      ["nonce too low", "nonceUsed"],
      ["underpriced", "underpriced"],
      ["fee too low", "underpriced"],
      ["could not replace existing tx", "underpriced"],
      ["can't replace blob-txn with a non-blob-txn", "reserved"],
      ["insufficient funds", "insufficientFunds"],
      ["pending sub-pool is full", "busy"],
      ["blobs limit in txpool is full", "busy"],
      ["spammer", "busy"],
      ["max number of blobs exceeded", "other"],
      ["gas limit is too high", "other"],
      ["IntrinsicGas", "other"],
    ],
  },
  // TxPoolErrorMessages.cs. Earlier versions send the names in AcceptTxResult.cs.
  Nethermind: {
    pool: [
      ["already known", "known"],
      ["AlreadyKnown", "known"],
      ["nonce too low", "nonceUsed"],
      ["OldNonce", "nonceUsed"],
      ["nonce too far in future", "nonceAhead"],
      ["delegation nonce gap", "nonceAhead"],
      ["NonceGap", "nonceAhead"],
      ["NonceTooFarInFuture", "nonceAhead"],
      ["transaction underpriced", "underpriced"],
      [
        "FeeTooLow, MaxPriorityFeePerGas for blob transaction needs to be at least 1000000000 (1 GWei), is 1.",
        "underpriced",
        { minPrice: 1_000_000_000n },
      ],
      ["FeeTooLowToCompete", "underpriced"],
      ["ReplacementNotAllowed", "underpriced"],
      ["pending transaction type conflict", "reserved"],
      ["delegation authority has pending transaction", "reserved"],
      ["PendingTxsOfOtherType", "reserved"],
      ["PendingTxsOfConflictingType", "reserved"],
      ["InsufficientFunds", "insufficientFunds"],
      ["node is syncing", "busy"],
      ["gas limit reached", "other"],
      ["GasLimitExceeded", "other"],
      ["transaction too large", "other"],
    ],
  },
  // RpcErrorType.java. Providers use some of these codes for rate limits.
  Besu: {
    pool: [
      ["Known transaction", "known"],
      ["Nonce too low", "nonceUsed", { code: -32_001 }],
      ["Nonce too high", "nonceAhead", { code: -32_006 }],
      ["Transaction nonce is too distant from current sender nonce", "nonceAhead"],
      ["An invalid transaction with a lower nonce exists", "nonceAhead"],
      ["Replacement transaction underpriced", "underpriced"],
      ["Gas price below configured minimum gas price", "underpriced", { code: -32_009 }],
      ["Gas price below current base fee", "underpriced", { code: -32_009 }],
      ["blob gas price below current blob base fee", "underpriced", { code: -32_009 }],
      ["Upfront cost exceeds account balance", "insufficientFunds", { code: -32_004 }],
      ["Initial sync is still in progress", "busy", { code: -32_008 }],
      [
        "Transaction pool not enabled. (Either txpool explicitly disabled, or node not yet in sync).",
        "busy",
        { code: -32_002 },
      ],
      ["Transaction gas limit exceeds block gas limit", "other", { code: -32_005 }],
      ["Transaction gas limit cap exceeded", "other", { code: -32_005 }],
      ["Sender account not authorized to send transactions", "other", { code: -32_007 }],
      ["Transaction fee cap exceeded", "other"],
    ],
    logs: [
      ["Pruned history unavailable", "pruned", 4_444],
      ["Requested range exceeds maximum RPC range limit", "rejected", -32_005],
    ],
  },
  anvil: {
    pool: [
      ["transaction already imported", "known"],
      ["transaction underpriced", "underpriced"],
      ["max fee per gas less than block base fee", "underpriced"],
      ["Insufficient funds for gas * price + value", "insufficientFunds"],
    ],
  },
  Hardhat: {
    pool: [
      ["Known transaction: 0x01", "known"],
      ["Nonce too low. Expected nonce to be 1 but got 0.", "nonceUsed"],
      [
        "Nonce too high. Expected nonce to be 0 but got 1. Note that transactions can't be queued when automining.",
        "nonceAhead",
      ],
      ["Transaction gasPrice (1) is too low for the next block, which has a baseFeePerGas of 7", "underpriced"],
      ["Sender doesn't have enough funds to send tx.", "insufficientFunds"],
    ],
  },
  // Responses of hosted endpoints, whose source is not public.
  "RPC providers": {
    pool: [
      ["Too Many Requests", "busy"],
      ["limit exceeded", "busy", { code: -32_005 }],
      // This contains "known transaction".
      ["unknown transaction type", "other"],
    ],
    logs: [
      ["Archive requests require a personal token. Get one at: https://www.allnodes.com/publicnode", "pruned", -32_602],
      ["limit exceeded", "rejected", -32_005],
      ["Too Many Requests", "rate limit"],
    ],
  },
};
