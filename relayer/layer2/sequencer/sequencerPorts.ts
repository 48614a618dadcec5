import type { RollupAbi } from "../../../protocol/abi/rollup";
import type { ErrorName } from "../../../protocol/contractAbi";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { SealedBatch } from "./execution/engine";
import type { Halt } from "../../../protocol/layer2/transition/gameClock";
import type { RateLimitState } from "../../../protocol/layer2/batches/batchRateLimiter";

/** Final part of layer 1's queue. */
export interface QueueView {
  /** Entries from `from` on, in order, up to the requested number. */
  readonly entries: readonly Uint8Array[];
  /** Unix seconds; all entries that are not known yet have this `queuedAt` or a later one. */
  readonly knownUntil: bigint;
}

/** Data of layer 1 that the sequencer needs to open a batch. */
export interface QueueSource {
  queue(from: bigint, limit: number, signal: AbortSignal): Promise<QueueView>;
  /** The halt of moves that a batch with this `time` is executed with. */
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
  /** Unix seconds of the block in which it was read. */
  readonly now: bigint;
}

/** Latest batch at a final block. */
export type SettledHead = Pick<ChainHead, "number" | "hash" | "postedAt" | "blockNumber" | "frozen">;

/** Layer 1's clocks at a final block. */
export interface SettledWork {
  /** Latest batch that they count. */
  readonly number: bigint;
  readonly work: RateLimitState;
  /** Unix seconds that layer 1's time has reached. */
  readonly now: bigint;
}

/** Result of posting a batch. `rejected`: rejected before sending, or reverted. */
export type PostingOutcome =
  | {
      readonly kind: "posted";
      readonly transactionHash: string;
      readonly gasUsed: bigint;
      /** 0 if posted in calldata. */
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
  /** Account that posts. */
  readonly poster: Uint8Array;
  /** Latest batch according to a single endpoint. Never base an irreversible decision on it. */
  head(signal: AbortSignal): Promise<ChainHead>;
  /** Latest batch at the finalized block, according to a quorum. */
  settled(signal: AbortSignal): Promise<SettledHead>;
  /** The clocks at the finalized block, according to a quorum. */
  work(signal: AbortSignal): Promise<SettledWork>;
  /** True if the latest batch has this content, whoever posted it. */
  isPosted(sealed: SealedBatch, head: SettledHead, signal: AbortSignal): Promise<boolean>;
  isProvenInvalid(hash: Uint8Array, signal: AbortSignal): Promise<boolean>;
  /** Starts slow preparations for posting ahead of the batch's turn. */
  prepare(batch: SealedBatch): void;
  /** Posts a batch once, whatever crashes in between; resolves when it is mined or refused. */
  post(batch: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome>;
}

/** State after the latest batch. */
export interface ChainState {
  readonly number: bigint;
  readonly time: bigint;
  /** Account that posted it. */
  readonly poster: Uint8Array;
  /** A copy; the caller may modify it. */
  readonly ledger: Ledger;
  /** Hashes of the states of batches since the last final one, lowercase hex. */
  readonly passed: ReadonlySet<string>;
}

/** Re-executed state of the chain, from which a sequencer without a log starts. */
export interface StateSource {
  latest(signal: AbortSignal): Promise<ChainState>;
}

/** Source of stakes and developers. Addresses are lowercase. No read rejects. */
export interface StakeSource {
  /** An owner's part of all staked COS, from 0 to 1, as last read; starts a read if that is old. */
  shareOf(owner: string): number;
  /** Like `shareOf`, after that read. */
  readShare(owner: string): Promise<number>;
  /** A game's developer, as last read; starts a read if that is old. */
  developerOf(gameId: bigint): string | undefined;
}
