import { orAborted } from "../../../runtime/async/abort";
import { BUSY_READ_MS, sizeOf } from "./quotas/postingFunds";
import type { RecoveredState } from "./recovery/recovery";
import { isHalted } from "../../../protocol/layer2/transition/gameClock";
import { PostingWatch } from "./posting/postingWatch";
import { ROUND_MS } from "./intake/timeouts";
import type { SequencerParts } from "./sequencerParts";
import type { Executor } from "./executor";

/** The maximum retry delay of posting. A longer one would make a brief fault look like one that needs a handover. */
const MAX_POSTING_RETRY_MS = 3_000;

/** The loops that run beside the execution while the process leads: posting, reading layer 1, and timeouts. */
export class LeaderLoops {
  constructor(
    private readonly parts: SequencerParts,
    private readonly executor: Executor,
  ) {}

  /** Runs all loops until one of them ends, or `signal` aborts. */
  async run(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { deps, progress } = this.parts;
    deps.emit({ kind: "progressed", sealed: progress.sealed, posted: recovered.batcher.posted });
    const end = new AbortController();
    const until = AbortSignal.any([signal, end.signal]);
    const posting = deps.send ? [this.post(recovered, until)] : [];
    const loops = [
      this.executor.run(recovered, until),
      this.readAhead(recovered, until),
      this.timeOut(recovered, until),
      this.watchFunds(recovered, until),
      ...posting,
    ];
    for (const loop of loops) loop.catch(() => undefined).finally(() => end.abort());
    try {
      await Promise.all(loops);
    } finally {
      end.abort();
      await Promise.allSettled(loops);
    }
  }

  private post({ batcher }: RecoveredState, signal: AbortSignal): Promise<void> {
    const { options, deps, serving, health, steps, progress, publish } = this.parts;
    const posting = new PostingWatch(batcher, deps.clock);
    health.posting = posting;
    const step = async (until: AbortSignal): Promise<void> => {
      const more = await posting.watch(() => batcher.step(until));
      if (batcher.posted !== progress.posted) {
        progress.posted = batcher.posted;
        deps.emit({ kind: "progressed", sealed: progress.sealed, posted: batcher.posted });
        serving.notifier.notify();
        publish({ receipts: [], changes: [] });
      }
      if (!more) await deps.clock.sleep(options.pollMs, until);
    };
    return steps.repeat("batcher", step, signal, { maxBackoffMs: MAX_POSTING_RETRY_MS });
  }

  /** Keeps the next batch's header up to date in the background, so that transactions never wait for an L1 RPC call. */
  private async readAhead(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { options, serving, steps, sealer } = this.parts;
    const opened = sealer.opened.listen();
    while (!signal.aborted) {
      const header = await steps.attempt("queue", () =>
        recovered.nextHeader.read(...sealer.nextBatch(recovered), signal),
      );
      serving.halt = header?.movesHalt ?? serving.halt;
      if (header !== undefined && header.entries.length > 0) serving.notifier.notify();
      await opened.wait(options.pollMs, signal);
    }
  }

  private async watchFunds(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { options, deps, funds } = this.parts;
    while (!signal.aborted) {
      if (funds.isStale) await this.readFunds(recovered, signal);
      await deps.clock.sleep(options.pollMs, signal).catch(() => undefined);
    }
  }

  /** A failed read is reported, but stops nothing, because exits and reserved moves do not depend on it. */
  async readFunds({ batcher }: RecoveredState, signal: AbortSignal): Promise<void> {
    const { deps, funds } = this.parts;
    await funds.read(batcher.unpostedBatches.map(sizeOf), signal).catch((error: unknown) => {
      if (!signal.aborted) deps.emit({ kind: "failed", part: "funds", error, retryInMs: BUSY_READ_MS });
    });
  }

  private timeOut(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { deps, health, steps, sealer, intake } = this.parts;
    const { timeouts, engine, nextHeader } = recovered;
    const step = async (until: AbortSignal): Promise<void> => {
      // Prefer the open batch's time. A timeout based on a later time would be rejected and keep that batch open.
      const header = engine.open?.header ?? nextHeader.known(...sealer.nextBatch(recovered));
      if (health.checkOutage() === undefined && header !== undefined && !isHalted(header.movesHalt, header.time)) {
        await timeouts.round(header, (transaction) => orAborted(intake.submitOwn(transaction), until));
      }
      await deps.clock.sleep(ROUND_MS, until);
    };
    return steps.repeat("timeouts", step, signal);
  }

  /** Stops serving clients, and waits until everything that was acknowledged is posted, or cannot be. */
  async postEverything(recovered: RecoveredState, signal: AbortSignal): Promise<void> {
    const { options, deps, serving, mempool } = this.parts;
    const { engine, batcher, nextHeader } = recovered;
    const notifier = serving.notifier.listen();
    const unposted = (): number => Number((engine.open?.header.number ?? engine.sealed) - batcher.posted);
    const canPost = (): boolean => serving.recovered === recovered && deps.send && !nextHeader.isUnavailable;
    serving.isDraining = true;
    serving.notifier.notify();
    while (mempool.length + unposted() > 0 && canPost() && !signal.aborted) {
      await notifier.wait(options.pollMs, signal);
    }
    if (unposted() > 0) deps.emit({ kind: "left_unposted", unposted: unposted() });
  }
}
