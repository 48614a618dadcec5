import { repeat } from "../../../../runtime/async/loop";
import { DutyTracker } from "../../../../runtime/duties";
import { isRetriable } from "../../../../runtime/errors";
import { handOverBackoffMs, nextHandOver } from "../../../../runtime/lease/handOvers";
import type { Clock } from "../../../../runtime/ports";
import { DUTY_NAMES, failingDuties, type Duty, type Failures } from "../duties";
import type { EmitSequencer } from "../sequencerEvents";
import type { PostingChain, SettledHead } from "../sequencerPorts";
import type { LogSession } from "../storage/logPort";

/** Longest time between two reads of the log by a standby. */
const FOLLOW_MS = 100;
/** Longest time between two checks of layer 1. */
const WATCH_MS = 900;
/** A standby is not ready if it last read layer 1, or last reached the end of the log, longer ago than this. */
const READY_MS = 5_000;

export interface FailoverDeps {
  readonly chain: Pick<PostingChain, "head" | "settled">;
  readonly clock: Clock;
  readonly emit: EmitSequencer;
}

/** What a process knows about its own ability to lead. */
export interface Health {
  /** True if the process probes its public origin. */
  readonly isProbed: boolean;
  /** Returns the current state of every duty. */
  failures(): Failures;
  /** Returns true if the process has received a request in the last few seconds. */
  isContacted(): boolean;
  /**
   * Returns true if the process receives requests steadily. A standby reports only that, because a healthy leader is idle
   * between rare health checks too.
   */
  isPolled(): boolean;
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
  /**
   * True while a standby receives requests and this lease holder does not. Without a probe, that is the only sign that the
   * load balancer cannot reach the leader.
   */
  isBypassed = false;
  private readonly duties: DutyTracker<Duty>;
  private readonly began: number;
  private layer1ReadAt = -Infinity;
  private hasLayer1Failed = false;
  private caughtUpAt = -Infinity;

  /** @param pollMs Interval at which layer 1 is polled. */
  constructor(
    private readonly session: LogSession,
    private readonly deps: FailoverDeps,
    private readonly pollMs: number,
    private readonly health: Health,
  ) {
    this.duties = new DutyTracker(deps.clock);
    this.began = deps.clock.monotonic();
  }

  /** Time since this standby last reached the end of the log, or since it began to read. */
  get lagMs(): number {
    return this.deps.clock.monotonic() - Math.max(this.began, this.caughtUpAt);
  }

  /** True if this standby could take over now. */
  get isReady(): boolean {
    const isCaughtUp = this.deps.clock.monotonic() - this.caughtUpAt < READY_MS;
    return !this.hasDiverged && this.readsLayer1 && isCaughtUp && failingDuties(this.health.failures()).length === 0;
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
      if (await session.acquire(this.isReady, this.health.isPolled())) return true;
      onRejected();
    }
    // Without layer 1, a standby cannot tell which batches it may forget, so it waits instead of filling its memory.
    do await deps.clock.sleep(Math.min(this.pollMs, FOLLOW_MS), signal);
    while (!this.readsLayer1);
    return true;
  }

  /**
   * Watches layer 1 and the duties until `signal` aborts, and hands over if a duty is overdue.
   * @param onTick Called at least once a second while the thread runs.
   */
  async watch(onTick: () => void, signal: AbortSignal): Promise<void> {
    const { chain, clock, emit } = this.deps;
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
    const periodically = async (step: () => unknown): Promise<void> => {
      for (;;) {
        await step();
        await clock.sleep(intervalMs, signal);
      }
    };
    const isFatal = (error: unknown): boolean => !isRetriable(error);
    // The loops are separate, because `handOverIfDue` waits for as long as the database is unavailable.
    await Promise.all([
      repeat(read, { clock, maxBackoffMs: WATCH_MS, onError, isFatal }, signal),
      periodically(onTick),
      periodically(() => this.recordDuties()),
      periodically(() => this.handOverIfDue()),
    ]);
  }

  private recordDuties(): void {
    const failures = this.health.failures();
    // A request to layer 1 can hang for several timeouts before it fails.
    const unreadMs = this.deps.clock.monotonic() - Math.max(this.began, this.layer1ReadAt);
    for (const duty of DUTY_NAMES) {
      const failure = failures[duty];
      if (duty === "read" && unreadMs >= READY_MS) this.duties.record(duty, true, unreadMs);
      else this.duties.record(duty, failure !== undefined, failure?.forMs);
    }
  }

  private async handOverIfDue(): Promise<void> {
    const { session, health, duties } = this;
    if (session.term === undefined) return;
    const mayBeBypassed = (): boolean => !health.isProbed && !health.isContacted();
    const successor = duties.overdue.length > 0 || mayBeBypassed() ? await session.successor() : undefined;
    this.isBypassed = mayBeBypassed() && successor?.isContacted === true;
    // Without a standby, the leader is still of use, because it serves what it can and resumes without a replay.
    if (successor === undefined || session.ended.aborted) return;
    this.recordDuties();
    const count = nextHandOver(successor.handOvers);
    if (duties.overdue.length === 0 || count === undefined) return;
    this.deps.emit({ kind: "handed_over", duties: duties.failing, backoffMs: handOverBackoffMs(count) });
    session.handOver(successor.holder, count);
  }
}
