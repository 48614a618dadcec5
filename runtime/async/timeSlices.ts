import { setImmediate } from "node:timers/promises";

/** The limits on the time that work runs before it yields to the event loop, in milliseconds. */
const SLICE_MS = { min: 1, max: 10 };
/** The length of a slice, as a multiple of the time that the thread's other work took before it. */
const SLICE_RATIO = 3;
/** Reading the time takes about as long as a small step, so {@link inSlices} does it only after this many. */
const ITEMS_PER_CHECK = 64;

/**
 * Splits long-running work into time slices, so that timers and requests on the same thread do not have to wait for it
 * to finish.
 *
 * Slices are short while the thread has little other work, so a request that takes several turns of the event loop waits
 * only briefly in each. They grow with that other work, so the long-running work gets at least three quarters of the
 * thread until its slices reach their maximum.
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
    this.endsAt = resumedAt + Math.min(Math.max(SLICE_RATIO * othersMs, SLICE_MS.min), SLICE_MS.max);
  }
}

/** Calls `visit` for each item, and lets timers and requests run in between. */
export async function inSlices<Item>(items: Iterable<Item>, visit: (item: Item) => unknown): Promise<void> {
  const slices = new TimeSlices();
  let count = 0;
  for (const item of items) {
    visit(item);
    if (++count % ITEMS_PER_CHECK === 0) await slices.next();
  }
}
