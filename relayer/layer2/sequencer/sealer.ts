import { Notifier } from "../../../runtime/async/notifier";
import { MAX_FORCED } from "./batches/batchLimits";
import type { Change } from "./execution/draft";
import { parentOf, type Parent } from "./batches/nextHeader";
import { Progress } from "./execution/receipts";
import { sizeOf } from "./quotas/postingFunds";
import type { RecoveredState, RecoveryDeps, RecoveryOptions } from "./recovery/recovery";
import { encodeState } from "./storage/stateFile";

export interface SealerOptions extends RecoveryOptions {
  /** The sequencer stops accepting transactions when this many sealed batches are waiting to be posted. */
  readonly maxUnposted: number;
  /**
   * Idle time after which an empty batch is posted. Without new batches, the rollup contract eventually lets anyone
   * post.
   */
  readonly heartbeatSeconds: number;
  /** Number of bytes written to the write-ahead log between two checkpoints. */
  readonly checkpointBytes: number;
}

/**
 * Once this many batches are waiting for L1 (one being posted and one ready), the open batch stays open longer and
 * keeps growing.
 */
const BATCHES_AHEAD = 2;
/** The fraction of `maxUnposted` that may be filled by batches sealed early to catch up with the L1 queue. */
const EARLY_SHARE = 1 / 4;
/** How long a batch that is sealed early for the L1 queue accepts transactions. */
const EARLY_MS = 250;

/** Opens and seals the sequencer's batches, decides when each one is due, and writes checkpoints between them. */
export class Sealer {
  /** Fires when the parent of the next batch header changes. */
  readonly opened = new Notifier();

  constructor(
    private readonly options: SealerOptions,
    private readonly deps: Pick<RecoveryDeps, "clock" | "emit">,
    private readonly progress: Progress,
    private readonly publish: (changes: readonly Change[]) => void,
  ) {}

  /**
   * Returns true if a batch is due even when it is empty. The first batch launches the rollup, and later empty batches
   * announce a takeover or prevent posting from opening to everyone.
   */
  isEmptyBatchDue({ engine, time, isUnannounced }: RecoveredState): boolean {
    const now = BigInt(Math.floor(this.deps.clock.now() / 1_000));
    return engine.sealed === 0n || isUnannounced || now >= time + BigInt(this.options.heartbeatSeconds);
  }

  async begin(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { assembler, nextHeader } = recovered;
    const { clock } = this.deps;
    const next = this.nextBatch(recovered);
    await assembler.begin(nextHeader.known(...next) ?? (await nextHeader.read(...next, signal)));
    recovered.openedAt = { monotonic: clock.monotonic(), now: clock.now() };
    recovered.holdMs = recovered.batcher.budget.holdMs(recovered.engine);
    this.opened.notify();
  }

  /** Returns the parent of the next batch and the maximum number of L1 queue entries that the batch may consume. */
  nextBatch({ engine, batcher, time }: RecoveredState): readonly [parent: Parent, max: number] {
    return [parentOf(engine, time), batcher.budget.entries(engine, this.options.limits.entries)];
  }

  sealIsDue(recovered: RecoveredState): boolean {
    return recovered.engine.open !== undefined && this.nextSealMs(recovered) <= 0;
  }

  /** Returns the milliseconds until the open batch is sealed, unless it fills up sooner. */
  nextSealMs({ engine, batcher, openedAt, holdMs, isUnannounced }: RecoveredState): number {
    if (isUnannounced) return 0;
    const { ageMs, ageBehindMs, emptyAgeMs } = this.options.limits;
    const batch = engine.open;
    const isEmpty = batch === undefined || (batch.transactions === 0 && batch.header.entries.length === 0);
    const usual = isEmpty ? emptyAgeMs : batcher.unposted < BATCHES_AHEAD ? ageMs : ageBehindMs;
    // If a batch has this many L1 queue entries, more are probably still waiting.
    const isFlooded = (batch?.header.entries.length ?? 0) >= MAX_FORCED;
    const mayHurry = batcher.unposted < this.options.maxUnposted * EARLY_SHARE;
    const max = isFlooded ? Math.max(holdMs, mayHurry ? Math.min(usual, EARLY_MS) : usual) : usual;
    const { clock } = this.deps;
    return max - Math.max(clock.monotonic() - openedAt.monotonic, clock.now() - openedAt.now);
  }

  async seal(recovered: RecoveredState): Promise<void> {
    const { engine, assembler, batcher, log } = recovered;
    const batch = engine.open;
    if (batch?.transactions === 0 && batch.header.entries.length === 0 && !this.isEmptyBatchDue(recovered)) {
      // Discard the empty batch. It is reopened later with a newer timestamp.
      engine.abandon();
      return this.opened.notify();
    }
    const sealed = assembler.seal();
    const { header, transactions } = sealed;
    recovered.time = header.time;
    recovered.isUnannounced = false;
    await log.durable();
    this.progress.sealed = header.number;
    batcher.add(sealed);
    const sizes = { transactions, entries: header.entries.length, ...sizeOf(sealed) };
    this.deps.emit({ kind: "sealed", batch: header.number, ...sizes });
    const changes = recovered.unpublished.splice(0);
    this.publish(changes);
    if (log.tailBytes >= this.options.checkpointBytes) await this.checkpoint(recovered);
  }

  private async checkpoint(recovered: RecoveredState): Promise<void> {
    const { engine, log, batcher } = recovered;
    const began = this.deps.clock.monotonic();
    const number = engine.sealed;
    const state = { ledger: engine.ledger, number, time: recovered.time };
    // Keep a checkpoint from before any batch that can still be rolled back.
    const oldest = this.progress.final < batcher.posted ? this.progress.final : batcher.posted;
    // The state is not copied on write, so execution pauses until it has been read. Requests and timers continue.
    await log.checkpoint(number, oldest, encodeState(state));
    this.deps.emit({
      kind: "checkpointed",
      batch: number,
      milliseconds: Math.round(this.deps.clock.monotonic() - began),
    });
  }
}
