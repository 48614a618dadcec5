/**
 * Returns the median, or the lower of the two middle values for an even count. With three or more values, a single
 * outlier cannot determine the result.
 */
export function median(values: readonly bigint[]): bigint {
  const descending = [...values].sort((a, b) => (a > b ? -1 : a < b ? 1 : 0));
  const middle = descending[Math.floor(descending.length / 2)];
  if (middle === undefined) throw new TypeError("Cannot compute the median of an empty list.");
  return middle;
}
