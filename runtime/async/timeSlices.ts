import { setImmediate } from "node:timers/promises";

/** Longest time that work keeps the thread, in milliseconds. */
const LONGEST_TURN_MS = 10;

/** Divides long work into turns, so that timers and requests of the same thread do not wait until its end. */
export class TimeSlices {
  private began = performance.now();

  /** Call between two steps of the work: resolves after other work had its turn, if this one was long enough. */
  async next(): Promise<void> {
    if (performance.now() - this.began < LONGEST_TURN_MS) return;
    await setImmediate();
    this.began = performance.now();
  }
}
