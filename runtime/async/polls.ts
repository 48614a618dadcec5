import type { Clock } from "../ports";

/** Number of the current poll. All loops of a process with the same interval count alike, and so share their requests. */
export const currentPoll = (clock: Pick<Clock, "monotonic">, pollMs: number): number =>
  Math.floor(clock.monotonic() / pollMs);

/** Milliseconds until the next poll begins. */
export const untilNextPoll = (clock: Pick<Clock, "monotonic">, pollMs: number): number =>
  Math.ceil(pollMs - (clock.monotonic() % pollMs));
