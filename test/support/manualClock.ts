import { setImmediate as nextTurn } from "node:timers/promises";
import type { Clock } from "../../runtime/ports";

interface Sleeper {
  readonly until: number;
  readonly wake: () => void;
}

/** A clock that moves only when a test moves it, and then wakes its sleepers in order. */
export class ManualClock implements Clock {
  private elapsed = 0;
  private readonly sleepers = new Set<Sleeper>();

  constructor(private readonly startedAt = Date.now()) {}

  now(): number {
    return this.startedAt + this.elapsed;
  }

  monotonic(): number {
    return this.elapsed;
  }

  sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        this.sleepers.delete(sleeper);
        reject(signal.reason);
      };
      const wake = (): void => {
        signal.removeEventListener("abort", abort);
        resolve();
      };
      const sleeper = { until: this.elapsed + milliseconds, wake };
      if (signal.aborted) return abort();
      signal.addEventListener("abort", abort);
      this.sleepers.add(sleeper);
    });
  }

  /** Lets time pass, and wakes each sleeper at its time. */
  async advance(milliseconds: number): Promise<void> {
    const end = this.elapsed + milliseconds;
    await nextTurn();
    for (let first = this.firstBy(end); first !== undefined; first = this.firstBy(end)) {
      this.elapsed = Math.max(this.elapsed, first.until);
      this.sleepers.delete(first);
      first.wake();
      await nextTurn();
    }
    this.elapsed = Math.max(this.elapsed, end);
  }

  /** Lets time pass without waking anyone, as if the process were blocked. */
  block(milliseconds: number): void {
    this.elapsed += milliseconds;
  }

  private firstBy(time: number): Sleeper | undefined {
    return [...this.sleepers].filter(({ until }) => until <= time).sort((a, b) => a.until - b.until)[0];
  }
}
