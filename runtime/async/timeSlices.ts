import { setImmediate } from "node:timers/promises";

/** The limits on the time that work runs before it yields to the event loop, in milliseconds. */
const SLICE_MS = { min: 1, max: 10 };

/**
 * Splits long-running work into time slices, so that timers and requests on the same thread do not have to wait for it
 * to finish.
 *
 * A slice is as long as the thread's other work before it, within `SLICE_MS`. A request that takes several turns of the
 * event loop then waits only briefly in each of them, and many requests cannot starve the long-running work.
 */
export class TimeSlices {
  private endsAt: number;

  /** @param now Returns the time in milliseconds. */
  constructor(private readonly now = () => performance.now()) {
    this.endsAt = now() + SLICE_MS.min;
  }

  /** Yields to the event loop if the current time slice is used up. Call this between steps of the work. */
  async next(): Promise<void> {
    const yieldedAt = this.now();
    if (yieldedAt < this.endsAt) return;
    await setImmediate();
    const resumedAt = this.now();
    const othersMs = resumedAt - yieldedAt;
    this.endsAt = resumedAt + Math.min(Math.max(othersMs, SLICE_MS.min), SLICE_MS.max);
  }
}
