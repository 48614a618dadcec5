import { repeat } from "../../../../runtime/async/loop";
import { isRetriable } from "../../../../runtime/errors";
import type { Clock } from "../../../../runtime/ports";
import type { EmitSequencer } from "../sequencerEvents";
import type { PostingChain, SettledHead } from "../sequencerPorts";
import { SessionEnded, type LogSession } from "../storage/logPort";

/** Longest time between two reads of the log by a standby. */
const FOLLOW_MS = 100;
/** Longest time between two checks of layer 1. */
const WATCH_MS = 900;
/** A standby is not ready if it last read layer 1, or last reached the end of the log, longer ago than this. */
const READY_MS = 5_000;
/** Time without layer 1 after which the lease holder hands over to a ready standby. */
const HAND_OVER_MS = 15_000;

export interface FailoverDeps {
  readonly chain: Pick<PostingChain, "head" | "settled">;
  readonly clock: Clock;
  readonly emit: EmitSequencer;
}

/**
 * Returns the latest batch that does not have to be posted again. After a fraud proof, the latest block has fewer
 * batches than the finalized one.
 */
export const lastingBatch = (head: SettledHead, settled: SettledHead): bigint =>
  head.number < settled.number ? head.number : settled.number;

/** Decides when a standby asks for the lease, and when a leader gives it up. There is one for each session. */
export class Failover {
  /** The result of `lastingBatch`, as last read by `watch`. */
  settled = 0n;
  /** Set once the replay has given another result than the log. Such a standby is never ready. */
  hasDiverged = false;
  private readonly began: number;
  private layer1ReadAt = -Infinity;
  private hasLayer1Failed = false;
  private caughtUpAt = -Infinity;

  /** @param pollMs Interval at which layer 1 is polled. */
  constructor(
    private readonly session: LogSession,
    private readonly deps: FailoverDeps,
    private readonly pollMs: number,
  ) {
    this.began = deps.clock.monotonic();
  }

  /** Time since this standby last reached the end of the log, or since it began to read. */
  get lagMs(): number {
    return this.deps.clock.monotonic() - Math.max(this.began, this.caughtUpAt);
  }

  /** True if this standby could take over now. */
  get isReady(): boolean {
    return !this.hasDiverged && this.readsLayer1 && this.deps.clock.monotonic() - this.caughtUpAt < READY_MS;
  }

  private get readsLayer1(): boolean {
    return !this.hasLayer1Failed && this.deps.clock.monotonic() - this.layer1ReadAt < READY_MS;
  }

  /**
   * Call this after reading the log to its end. It asks for the lease if the standby can read layer 1.
   * @param onRejected Called if another process holds the lease.
   * @returns False if the session already held the lease, so that the log is complete. Otherwise, read again.
   */
  async follows(onRejected: () => void, signal: AbortSignal): Promise<boolean> {
    const { session, deps } = this;
    if (session.term !== undefined) return false;
    this.caughtUpAt = deps.clock.monotonic();
    if (this.readsLayer1) {
      if (await session.acquire(!this.hasDiverged)) return true;
      onRejected();
    }
    // Without layer 1, a standby cannot tell which batches it may forget, so it waits instead of filling its memory.
    do await deps.clock.sleep(Math.min(this.pollMs, FOLLOW_MS), signal);
    while (!this.readsLayer1);
    return true;
  }

  /**
   * Watches layer 1 until `signal` aborts, and calls `onTick` at least once a second while the thread runs.
   * @param failingMs Returns the time for which the sequencer's own reads of layer 1 have been failing. They need more
   *   than this method reads, such as logs and block bodies.
   * @throws `SessionEnded` when this process holds the lease and should hand over.
   */
  async watch(onTick: () => void, failingMs: () => number, signal: AbortSignal): Promise<void> {
    const { session, deps } = this;
    const { chain, clock, emit } = deps;
    const intervalMs = Math.min(2 * this.pollMs, WATCH_MS);
    const read = async (): Promise<void> => {
      this.settled = lastingBatch(await chain.head(signal), await chain.settled(signal));
      this.layer1ReadAt = clock.monotonic();
      this.hasLayer1Failed = false;
      await clock.sleep(intervalMs, signal);
    };
    const onError = (error: unknown, retryInMs: number): void => {
      this.hasLayer1Failed = true;
      emit({ kind: "failed", part: "failover", error, retryInMs });
    };
    const tick = async (): Promise<void> => {
      for (;;) {
        onTick();
        await clock.sleep(intervalMs, signal);
        const cutOffMs = Math.max(clock.monotonic() - this.layer1ReadAt, failingMs());
        const isCutOff = session.isCurrent && cutOffMs >= HAND_OVER_MS;
        // Without a standby, the leader is still of use, because it serves reads and resumes without a replay.
        if (isCutOff && (await session.hasStandby())) throw new SessionEnded("layer1");
      }
    };
    const isFatal = (error: unknown): boolean => !isRetriable(error);
    await Promise.all([repeat(read, { clock, maxBackoffMs: WATCH_MS, onError, isFatal }, signal), tick()]);
  }
}
