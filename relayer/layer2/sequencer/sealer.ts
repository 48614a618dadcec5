import { Notifier } from "../../../runtime/async/notifier";
import { MAX_FORCED } from "./batches/batchLimits";
import type { Change } from "./execution/draft";
import { parentOf, type Parent } from "./batches/nextHeader";
import { Progress } from "./execution/receipts";
import type { RecoveredState, RecoveryDeps, RecoveryOptions } from "./recovery/recovery";
import { writeState } from "./storage/stateFile";

export interface SealerOptions extends RecoveryOptions {
  /** Unposted sealed batches at which nothing more is accepted. */
  readonly maxUnposted: number;
  /** Time after which an empty batch is posted, so that posting never opens to everyone. */
  readonly heartbeatSeconds: number;
  /** Bytes of log between two checkpoints. */
  readonly checkpointBytes: number;
}

/** Batches that wait for layer 1 from which the open one goes on growing: one is being posted, one is ready. */
const BATCHES_AHEAD = 2;
/** Part of `maxUnposted` that batches may fill which are sealed early for the queue. */
const EARLY_SHARE = 1 / 4;
/** Time for which such a batch takes transactions. */
const EARLY_MS = 250;

/** Opens and seals the batches of a sequencer, says when each is due, and writes checkpoints between them. */
export class Sealer {
  /** Rings when the next header has another parent. */
  readonly opened = new Notifier();

  constructor(
    private readonly options: SealerOptions,
    private readonly deps: Pick<RecoveryDeps, "clock" | "emit">,
    private readonly progress: Progress,
    private readonly publish: (changes: readonly Change[]) => void,
  ) {}

  /** True if even an empty batch is due: the first one launches the rollup, and later ones keep posting closed. */
  isEmptyBatchDue({ engine, time }: RecoveredState): boolean {
    const now = BigInt(Math.floor(this.deps.clock.now() / 1_000));
    return engine.sealed === 0n || now >= time + BigInt(this.options.heartbeatSeconds);
  }

  async begin(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { assembler, nextHeader } = recovered;
    const next = this.nextBatch(recovered);
    await assembler.begin(nextHeader.known(...next) ?? (await nextHeader.read(...next, signal)));
    recovered.openedAt = this.deps.clock.monotonic();
    recovered.holdMs = recovered.batcher.budget.holdMs(recovered.engine);
    this.opened.notify();
  }

  /** Returns the parent of the next batch, and the most entries that it may consume. */
  nextBatch({ engine, batcher, time }: RecoveredState): readonly [parent: Parent, max: number] {
    return [parentOf(engine, time), batcher.budget.entries(engine, this.options.limits.entries)];
  }

  sealIsDue(recovered: RecoveredState): boolean {
    return recovered.engine.open !== undefined && this.nextSealMs(recovered) <= 0;
  }

  /** Time until the open batch is sealed, unless it is full before. */
  nextSealMs({ engine, batcher, openedAt, holdMs }: RecoveredState): number {
    const { ageMs, ageBehindMs, emptyAgeMs } = this.options.limits;
    const batch = engine.open;
    const isEmpty = batch === undefined || (batch.transactions === 0 && batch.header.entries.length === 0);
    const usual = isEmpty ? emptyAgeMs : batcher.unposted < BATCHES_AHEAD ? ageMs : ageBehindMs;
    // A batch with this many entries has probably left some.
    const isFlooded = (batch?.header.entries.length ?? 0) >= MAX_FORCED;
    const mayHurry = batcher.unposted < this.options.maxUnposted * EARLY_SHARE;
    const max = isFlooded ? Math.max(holdMs, mayHurry ? Math.min(usual, EARLY_MS) : usual) : usual;
    return max - (this.deps.clock.monotonic() - openedAt);
  }

  async seal(recovered: RecoveredState): Promise<void> {
    const { engine, assembler, batcher, log } = recovered;
    const batch = engine.open;
    if (batch?.transactions === 0 && batch.header.entries.length === 0 && !this.isEmptyBatchDue(recovered)) {
      // An empty batch is reopened later with a newer clock.
      engine.abandon();
      return this.opened.notify();
    }
    const sealed = assembler.seal();
    const { header, segments, transactions } = sealed;
    recovered.time = header.time;
    await log.durable();
    this.progress.sealed = header.number;
    batcher.add(sealed);
    const bytes = segments.reduce((sum, { body }) => sum + body.length, 0);
    const sizes = { transactions, segments: segments.length, entries: header.entries.length, bytes };
    this.deps.emit({ kind: "sealed", batch: header.number, ...sizes });
    const changes = recovered.unpublished.splice(0);
    this.publish(changes);
    if (recovered.logged >= this.options.checkpointBytes) await this.checkpoint(recovered);
  }

  private async checkpoint(recovered: RecoveredState): Promise<void> {
    const { engine, log, batcher } = recovered;
    const began = this.deps.clock.monotonic();
    const number = engine.sealed;
    const state = { ledger: engine.ledger, number, time: recovered.time };
    // Batches that may be rolled back need a checkpoint before them.
    const oldest = this.progress.final < batcher.posted ? this.progress.final : batcher.posted;
    await log.checkpoint(number, oldest, (path) => writeState(path, state));
    recovered.logged = 0;
    this.deps.emit({
      kind: "checkpointed",
      batch: number,
      milliseconds: Math.round(this.deps.clock.monotonic() - began),
    });
  }
}
