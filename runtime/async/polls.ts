import type { Clock } from "../ports";

/** Milliseconds until the next poll begins. */
export const untilNextPoll = (clock: Pick<Clock, "monotonic">, pollMs: number): number =>
  Math.ceil(pollMs - (clock.monotonic() % pollMs));
