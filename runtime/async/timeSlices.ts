import { setImmediate } from "node:timers/promises";

/** Maximum time that work runs before yielding to the event loop, in milliseconds. */
const LONGEST_TURN_MS = 10;

/**
 * Splits long-running work into time slices, so that timers and requests on the same thread do not have to wait for it
 * to finish.
 */
export class TimeSlices {
  private began = performance.now();

  /** Yields to the event loop if the current time slice is used up. Call this between steps of the work. */
  async next(): Promise<void> {
    if (performance.now() - this.began < LONGEST_TURN_MS) return;
    await setImmediate();
    this.began = performance.now();
  }
}
