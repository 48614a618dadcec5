/** Time units, in seconds. */
export const MINUTE = 60n;
export const HOUR = 3_600n;
export const DAY = 86_400n;

/** The earliest plausible start time, the year 2020. An earlier value is probably a typo. */
const MIN_START = 1_577_836_800n;
/** The latest plausible start time, the year 2100. A later value is probably in milliseconds, or a typo. */
const MAX_START = 4_102_444_800n;

/** Returns true if `seconds` is a plausible start time, as a Unix timestamp in seconds. */
export function isStart(seconds: bigint): boolean {
  return seconds >= MIN_START && seconds <= MAX_START;
}
