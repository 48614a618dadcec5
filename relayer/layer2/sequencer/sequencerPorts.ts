import type { RollupAbi } from "../../../protocol/abi/rollup";
import type { ErrorName } from "../../../protocol/contractAbi";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { SealedBatch } from "./execution/engine";
import type { Halt } from "../../../protocol/layer2/transition/gameClock";
import type { RateLimitState } from "../../../protocol/layer2/batches/batchRateLimiter";

/** The finalized part of the L1 queue. */
export interface QueueView {
  /** Entries from `from` on, in order, up to the requested number. */
  readonly entries: readonly Uint8Array[];
  /** A time in Unix seconds. Every entry that is not finalized yet will have a `queuedAt` at or after this time. */
  readonly knownUntil: bigint;
}

/** Data of layer 1 that the sequencer needs to open a batch. */
export interface QueueSource {
  queue(from: bigint, limit: number, signal: AbortSignal): Promise<QueueView>;
  /** Returns the period of halted game moves that applies to a batch with the given `time`. */
  movesHaltAt(time: bigint, signal: AbortSignal): Promise<Halt>;
}

/** The latest batch on layer 1. */
export interface ChainHead {
  readonly number: bigint;
  readonly hash: Uint8Array;
  readonly time: bigint;
  readonly postedAt: bigint;
  readonly blockNumber: bigint;
  readonly frozen: boolean;
  /**
   * The current time in Unix seconds: the later of the finalized block's timestamp and a lower bound from the local
   * clock.
   */
  readonly now: bigint;
}

/** The latest batch as of a finalized L1 block. */
export type SettledHead = Pick<ChainHead, "number" | "hash" | "postedAt" | "blockNumber" | "frozen">;

/** The state of the L1 batch rate limiter at a finalized block. */
export interface SettledWork {
  /** The latest batch that is included in the rate limiter's state. */
  readonly number: bigint;
  readonly work: RateLimitState;
  /** A time in Unix seconds that L1 is known to have reached. */
  readonly now: bigint;
}

/**
 * The result of posting a batch. `rejected` means that the batch failed simulation before sending, or that the
 * transaction reverted.
 */
export type PostingOutcome =
  | {
      readonly kind: "posted";
      readonly transactionHash: string;
      readonly gasUsed: bigint;
      /** Number of blobs, or 0 if the batch was posted in calldata. */
      readonly blobs: number;
    }
  | {
      readonly kind: "rejected";
      /** Name of the contract's error; undefined if unknown. */
      readonly error: ErrorName<RollupAbi> | undefined;
      readonly message: string;
    };

/** The chain that batches are posted to. */
export interface PostingChain {
  /** Address of the account that posts batches. */
  readonly poster: Uint8Array;
  /** Latest batch according to a single endpoint. Never base an irreversible decision on it. */
  head(signal: AbortSignal): Promise<ChainHead>;
  /** Latest batch at the finalized block, according to a quorum. */
  settled(signal: AbortSignal): Promise<SettledHead>;
  /** Returns the state of the batch rate limiter at the finalized block, according to a quorum of RPC endpoints. */
  work(signal: AbortSignal): Promise<SettledWork>;
  /** Returns true if the batch `head` has the same content as `sealed`, regardless of who posted it. */
  isPosted(sealed: SealedBatch, head: SettledHead, signal: AbortSignal): Promise<boolean>;
  isProvenInvalid(hash: Uint8Array, signal: AbortSignal): Promise<boolean>;
  /** Starts the slow preparations for posting a batch while earlier batches are still being posted. */
  prepare(batch: SealedBatch): void;
  /**
   * Posts a batch at most once, even if the process crashes in between. Resolves when the batch is mined or rejected.
   */
  post(batch: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome>;
}

/** The posting account's balance and the prices that it pays, in wei. */
export interface Funds {
  readonly balance: bigint;
  /** The part of the balance that free, sponsored and staked traffic must leave. */
  readonly reserve: bigint;
  readonly gasPrice: bigint;
  /** It is undefined unless all batches are posted in blobs. */
  readonly blobGasPrice?: bigint | undefined;
}

export interface FundsSource {
  read(signal: AbortSignal): Promise<Funds>;
}

/** State after the latest batch. */
export interface ChainState {
  readonly number: bigint;
  readonly time: bigint;
  /** The account that posted the batch. */
  readonly poster: Uint8Array;
  /** The accounts that posted this batch and the others since the last final one, in lowercase hex. */
  readonly posters: ReadonlySet<string>;
  /** A copy; the caller may modify it. */
  readonly ledger: Ledger;
  /** State hashes of the batches since the last final one, in lowercase hex. */
  readonly passed: ReadonlySet<string>;
}

/**
 * Provides the L2 state obtained by re-executing posted batches. A sequencer without a write-ahead log starts from this
 * state.
 */
export interface StateSource {
  latest(signal: AbortSignal): Promise<ChainState>;
}

/** Provides COS stakes and game developers. Addresses are lowercase. Reads never throw or reject. */
export interface StakeSource {
  /**
   * Returns an owner's last known fraction of all staked COS, from 0 to 1. Starts a background refresh if the value is
   * stale.
   */
  shareOf(owner: string): number;
  /** Like `shareOf`, but waits for the refresh to finish. */
  readShare(owner: string): Promise<number>;
  /** Returns a game's last known developer. Starts a background refresh if the value is stale. */
  developerOf(gameId: bigint): string | undefined;
  /** Returns whether a game is registered on layer 1. Throws if the registry cannot be read. */
  hasGame(gameId: bigint): Promise<boolean>;
}
