import type { Clock } from "../ports";

/**
 * Returns the number of the current polling interval. All loops in a process that use the same interval get the same
 * number, so they can share requests.
 */
export const currentPoll = (clock: Pick<Clock, "monotonic">, pollMs: number): number =>
  Math.floor(clock.monotonic() / pollMs);

/** Milliseconds until the next poll begins. */
export const untilNextPoll = (clock: Pick<Clock, "monotonic">, pollMs: number): number =>
  Math.ceil(pollMs - (clock.monotonic() % pollMs));
