/** A pause that doubles with each consecutive failure. */
export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Turns the jitter off, for a pause that is a stated limit, or on which several processes must agree. */
  readonly isExact?: boolean;
}

/** The largest part of a pause that is left out at random, so that clients that failed together do not retry together. */
const JITTER = 0.25;

/**
 * Returns the pause before the next attempt, in milliseconds.
 * @param retries The number of pauses that the series has already had.
 */
export function backoffMs(retries: number, { firstMs, maxMs, isExact }: Backoff): number {
  const fullMs = Math.min(firstMs * 2 ** Math.min(retries, 50), maxMs);
  return isExact ? fullMs : Math.ceil(fullMs * (1 - JITTER * Math.random()));
}
