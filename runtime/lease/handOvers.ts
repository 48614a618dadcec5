import { backoffMs } from "../../sdk/backoff";

/** The backoff after the first handover. It doubles with each further one, up to the maximum. */
const BACKOFF = { firstMs: 30_000, maxMs: 300_000, isExact: true } as const;
/** Time after the end of a backoff in which another handover continues the series. */
const RESET_MS = 300_000;

/** The latest series of handovers of one lease. Store it with the lease, so that all processes apply the same backoff. */
export interface HandOvers {
  /** Number of handovers in the series, or 0 if there has never been one. */
  readonly count: bigint | number;
  /** Milliseconds since the latest handover. */
  readonly sinceMs: bigint | number;
}

/** Returns the shortest time in milliseconds between handover number `count` of a series and the next one. */
export const handOverBackoffMs = (count: number): number => (count === 0 ? 0 : backoffMs(count - 1, BACKOFF));

/**
 * Decides whether a holder may hand over now. The backoff exists because an attacker can make every process look
 * unreachable. It never delays the takeover of a lease that has expired.
 * @returns The `count` to store with this handover, or undefined while the backoff is running.
 */
export function nextHandOver(series: HandOvers): number | undefined {
  const count = Number(series.count);
  const sinceMs = Number(series.sinceMs);
  const pauseMs = handOverBackoffMs(count);
  // A negative time means that the clock was set back, which must not extend the backoff.
  if (sinceMs < 0 || sinceMs >= pauseMs + RESET_MS) return 1;
  return sinceMs < pauseMs ? undefined : count + 1;
}
