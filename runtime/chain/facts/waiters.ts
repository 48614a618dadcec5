import { orAborted } from "../../async/abort";
import type { Clock } from "../../ports";

interface Waiter {
  readonly isMet: () => boolean;
  /** The monotonic time at which the waiter gives up. */
  readonly deadline: number;
  readonly resolve: () => void;
}

/** Polls on behalf of any number of waiting loops, with one timer, and only while at least one of them waits. */
export class Waiters {
  private readonly waiting = new Set<Waiter>();
  private isRunning = false;
  /** Ends the current sleep. */
  private alarm: AbortController | undefined;

  constructor(
    private readonly source: {
      /** Makes the requests that are due. If it rejects, all waits end, so that each loop can report the failure. */
      readonly poll: () => Promise<unknown>;
      /** Returns the monotonic time at which the next request is due. */
      readonly nextAt: () => number;
    },
    private readonly clock: Clock,
  ) {}

  /** Resolves when `isMet` returns true, when a poll fails, or after `timeoutMs`. */
  async until(isMet: () => boolean, timeoutMs: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve } = Promise.withResolvers<void>();
    const waiter = { isMet, deadline: this.clock.monotonic() + timeoutMs, resolve };
    this.waiting.add(waiter);
    if (this.isRunning) this.recheck();
    else void this.run();
    try {
      await orAborted(promise, signal);
    } finally {
      this.waiting.delete(waiter);
      if (this.waiting.size === 0) this.recheck();
    }
  }

  /** Call this whenever a condition or the time of the next request may have changed. */
  recheck(): void {
    this.alarm?.abort(this);
  }

  private async run(): Promise<void> {
    const { source, clock, waiting } = this;
    this.isRunning = true;
    while (waiting.size > 0) {
      const hasFailed = await source.poll().then(
        () => false,
        () => true,
      );
      const now = clock.monotonic();
      let wakeAt = source.nextAt();
      for (const waiter of waiting) {
        if (hasFailed || now >= waiter.deadline || waiter.isMet()) {
          waiting.delete(waiter);
          waiter.resolve();
        } else wakeAt = Math.min(wakeAt, waiter.deadline);
      }
      if (waiting.size === 0) break;
      this.alarm = new AbortController();
      await clock.sleep(Math.max(1, Math.ceil(wakeAt - now)), this.alarm.signal).catch(() => undefined);
      this.alarm = undefined;
    }
    this.isRunning = false;
  }
}
