import { RelayerError } from "../../../runtime/errors";
import type { ChainReader } from "../../../runtime/ports";
import type { BatchReader, Walk } from "./batchReader";
import type { BatchPlace } from "./postingReader";
import { readAhead, type ReadyBatch } from "./readAhead";
import type { EmitRollup } from "./followerEvents";
import type { QueueReader } from "./queueReader";
import type { InvalidSegment, Replica } from "../replica/replica";
import type { RollupAt, RollupConstants, RollupView } from "../contract/rollupView";
import type { StoredRules } from "./storedRules";

/** The maximum number of blocks whose L1 queue logs may remain unread while the queue's length is unchanged. */
const UNREAD_BLOCKS = 200n;

/** The effects of a batch that a hook has executed and found valid. */
export interface ExecutedBatch {
  /** The encoded leaves that the batch has written, by leaf index. An emptied leaf has no bytes. */
  readonly leaves: ReadonlyMap<number, Uint8Array>;
  readonly transactions: number;
}

/**
 * A hook that is called before each batch is executed, while the replica still holds the parent's state. If the hook
 * rejects, it is called again later with the same batch. If it returns the batch's effects, the replica takes those
 * instead of executing the batch.
 */
export type BeforeBatch = (
  batch: ReadyBatch,
  replica: Replica,
  signal: AbortSignal,
) => Promise<ExecutedBatch | undefined>;

/**
 * Follows a rollup by reading its contract at finalized blocks and re-executing every batch. It also applies rollbacks,
 * and stops at the first invalid batch.
 */
export class Follower {
  private seen: RollupAt | undefined;
  /** Contract state up to which the queue's logs were read. */
  private synced: RollupAt | undefined;
  private found: InvalidSegment | undefined;
  private reportedFinal = false;

  constructor(
    private readonly deps: {
      readonly reader: Pick<ChainReader, "finalized">;
      readonly view: Pick<RollupView, "at" | "movesHalt">;
      readonly batches: Pick<BatchReader, "pathTo" | "read">;
      readonly queue: Pick<QueueReader, "sync" | "entries">;
      readonly codes: Pick<StoredRules, "keepListed">;
      readonly replica: Replica;
      readonly constants: Pick<RollupConstants, "challengeSeconds">;
      readonly emit: EmitRollup;
      readonly beforeBatch?: BeforeBatch | undefined;
    },
  ) {}

  get replica(): Replica {
    return this.deps.replica;
  }

  /** Contract state at the last completed step. */
  get at(): RollupAt | undefined {
    return this.seen;
  }

  /** The first invalid segment in the canonical chain of batches, or undefined if none has been found. */
  get fraud(): InvalidSegment | undefined {
    return this.found;
  }

  /** True if the ledger is at the contract's latest batch. */
  get isCurrent(): boolean {
    return this.seen !== undefined && this.seen.headHash === this.replica.at.hash;
  }

  /** Processes the next final block; false if there is none. */
  async step(signal: AbortSignal): Promise<boolean> {
    const { reader, view, replica, emit } = this.deps;
    const block = await reader.finalized(signal);
    if (block.number === this.seen?.block.number) return false;
    const at = await view.at(block, signal);
    await this.syncQueue(at, signal).catch((error: unknown) => {
      if (signal.aborted) throw error;
      // Continue despite the failure, because missing entries are fetched individually when they are needed.
      emit({ kind: "failed", part: "queue", error });
    });
    while (await this.follow(at, signal)) {
      await replica.save(true);
      emit({ kind: "catching_up", phase: "executing", remaining: at.head.number - replica.at.batch.number });
    }
    this.settle(block);
    this.reportInvalidBatch(block);
    await replica.save();
    if (at.head.frozen && this.seen?.head.frozen !== true) emit({ kind: "frozen", number: at.head.number });
    this.seen = at;
    const { number: latest, queueLength, queue: consumed, frozen } = at.head;
    const final = replica.final.batch.number;
    const waiting = queueLength - consumed;
    emit({ kind: "followed", number: replica.at.batch.number, final, latest, queueLength, waiting, frozen });
    return true;
  }

  private async syncQueue(at: RollupAt, signal: AbortSignal): Promise<void> {
    const { synced } = this;
    const isSame = synced?.head.queueLength === at.head.queueLength;
    if (isSame && at.block.number < synced.block.number + UNREAD_BLOCKS) return;
    await this.deps.queue.sync(at.block, signal);
    this.synced = at;
  }

  /** Executes the next batches. Returns true if they were valid and the contract has more. */
  private async follow({ block, head, headHash }: RollupAt, signal: AbortSignal): Promise<boolean> {
    const { batches, replica, emit } = this.deps;
    const latest = { number: head.number, hash: headHash, blockNumber: head.blockNumber };
    const executedUpTo = replica.at.batch.number;
    const walk: Walk = {
      isKnown: (place) => this.isKnown(place),
      maxKnown: this.found?.batch.batch.number ?? executedUpTo,
      onProgress: (number) => emit({ kind: "catching_up", phase: "finding", remaining: number - executedUpTo }),
    };
    const { from, places, isPartial } = await batches.pathTo(latest, walk, signal);
    // An invalid batch has no valid successors.
    if (from === this.found?.batch.hash) return false;
    this.found = undefined;
    const base = replica.find(from);
    if (base !== undefined && replica.at.hash !== from) {
      const { number } = replica.at.batch;
      replica.rollBack(base.batch.number);
      emit({ kind: "rolled_back", to: base, from: number });
    }
    for await (const batch of readAhead(places, replica.at.batch.state.queue, this.deps, block, signal)) {
      signal.throwIfAborted();
      const executed = await this.deps.beforeBatch?.(batch, replica, signal);
      if (!(await this.apply(batch, executed))) return false;
      this.settle(block);
      await replica.save();
    }
    return isPartial;
  }

  /** @throws STATE_ROLLED_BACK if the batch takes the place of one that this node has as final. */
  private isKnown({ hash, number }: BatchPlace): boolean {
    const { replica } = this.deps;
    if (hash === this.found?.batch.hash || replica.find(hash) !== undefined) return true;
    const min = replica.final.batch.number;
    if (number > min) return false;
    const message = `Batch ${min} on chain differs from the batch that this node started from.`;
    throw new RelayerError("STATE_ROLLED_BACK", message, { alert: true, context: { number, hash, min } });
  }

  /** Executes a batch. Returns false if the batch is invalid. */
  private async apply({ posted, inputs }: ReadyBatch, executed: ExecutedBatch | undefined): Promise<boolean> {
    const { replica, emit } = this.deps;
    const { batch, hash } = posted;
    if (executed !== undefined) {
      replica.adopt(posted, executed.leaves);
      emit({ kind: "batch_applied", number: batch.number, batchHash: hash, transactions: executed.transactions });
      return true;
    }
    const verdict = await replica.apply(posted, inputs);
    if (verdict.kind === "invalid") {
      this.found = verdict.proof;
      this.reportedFinal = false;
      emit({ kind: "batch_invalid", proof: verdict.proof });
      return false;
    }
    const transactions = verdict.results.reduce((sum, result) => sum + result.transactions.length, 0);
    emit({ kind: "batch_applied", number: batch.number, batchHash: hash, transactions });
    return true;
  }

  /** Finalizes the executed batches whose challenge window has ended. */
  private settle(block: RollupAt["block"]): void {
    const { replica } = this.deps;
    let last = replica.final.batch.number;
    for (const { batch } of replica.batches) {
      if (!this.isFinal(batch, block)) break;
      last = batch.number;
    }
    replica.finalize(last);
  }

  private reportInvalidBatch(block: RollupAt["block"]): void {
    const { found } = this;
    if (found === undefined || this.reportedFinal || !this.isFinal(found.batch.batch, block)) return;
    this.reportedFinal = true;
    const { batch, hash } = found.batch;
    this.deps.emit({ kind: "invalid_batch_final", number: batch.number, batchHash: hash });
  }

  private isFinal({ postedAt }: { readonly postedAt: bigint }, { timestamp }: RollupAt["block"]): boolean {
    return postedAt + this.deps.constants.challengeSeconds <= timestamp;
  }
}
