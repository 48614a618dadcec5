/** Time units, in seconds. */
export const MINUTE = 60n;
export const HOUR = 3_600n;
export const DAY = 86_400n;

/**
 * The range of plausible start times, from the year 2020 to 2100. A value outside it is probably in milliseconds, or a
 * typo.
 */
const MIN_START = 1_577_836_800n;
const MAX_START = 4_102_444_800n;

/** Returns true if `seconds` is a plausible start time, as a Unix timestamp in seconds. */
export function isStart(seconds: bigint): boolean {
  return seconds >= MIN_START && seconds <= MAX_START;
}
