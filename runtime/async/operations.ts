import { HAND_OVER_MS } from "../duties";
import type { Clock } from "../ports";

/** Time for which a failure counts if its operation is not repeated. One failure alone must not cause a handover. */
const FAILURE_MS = 10_000;
/** Failures that are at most this far apart form one series. It exceeds the longest pause between a loop's retries. */
const SERIES_MS = 120_000;

/** Why a duty is failing, and for how long it is known to have been failing. */
export interface Trouble {
  readonly reason: string;
  readonly forMs: number;
}

interface Series {
  /** The monotonic times at which the first failed attempt began, and at which the latest one ended. */
  readonly since: number;
  readonly at: number;
  readonly reason: string;
}

/** Tracks the named operations of a duty, to find one that hangs or keeps failing. */
export class Operations {
  /** The monotonic time at which each unfinished operation began. */
  private readonly running = new Map<string, number>();
  private readonly failed = new Map<string, Series>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** The age in milliseconds of the oldest unfinished operation, or 0 if there is none. */
  get oldestMs(): number {
    const [oldest] = this.running.values();
    return oldest === undefined ? 0 : this.clock.monotonic() - oldest;
  }

  begin(name: string): void {
    if (!this.running.has(name)) this.running.set(name, this.clock.monotonic());
  }

  /** Ends an operation, with the reason if it has failed. Does nothing unless the operation is running. */
  end(name: string, failure?: string): void {
    const began = this.running.get(name);
    if (began === undefined) return;
    this.running.delete(name);
    const since = this.failed.get(name)?.since ?? began;
    if (failure === undefined) this.failed.delete(name);
    else this.failed.set(name, { since, at: this.clock.monotonic(), reason: failure });
  }

  /** Excuses everything that has happened so far, as if the unfinished operations had just begun. */
  restart(): void {
    for (const name of this.running.keys()) this.running.set(name, this.clock.monotonic());
    this.failed.clear();
  }

  clear(): void {
    this.running.clear();
    this.failed.clear();
  }

  /**
   * Returns the longest trouble among the operations that have just failed or have been running for `HAND_OVER_MS`.
   * @param countFrom Maps the start time and the name of an operation to the time from which it counts as hanging.
   */
  trouble(countFrom: (began: number, name: string) => number = (began) => began): Trouble | undefined {
    const now = this.clock.monotonic();
    const troubles: Trouble[] = [];
    for (const [name, { since, at, reason }] of this.failed) {
      if (now - at >= SERIES_MS) this.failed.delete(name);
      if (now - at < FAILURE_MS || this.running.has(name)) {
        troubles.push({ reason: `${name} failed: ${reason}`, forMs: at - since });
      }
    }
    for (const [name, began] of this.running) {
      const forMs = now - countFrom(began, name);
      if (forMs >= HAND_OVER_MS) troubles.push({ reason: `${name} has not finished`, forMs });
    }
    return troubles.sort((a, b) => b.forMs - a.forMs)[0];
  }
}
