/** Adds a number of milliseconds to the time that `Date` reports in this thread. Returns a function that undoes this. */
export function shiftClock(shiftMs: number): () => void;
