/** More than six slots that are written for the first time: an undelegation costs 94,000 more a second later. */
const MIN_MARGIN = 150_000n;

/**
 * A gas limit over an estimate: in a later second, a new week, or behind another's transaction, there is more to account
 * for. What is not used costs nothing.
 */
export function withGasMargin(estimate: bigint): bigint {
  const third = estimate / 3n;
  return estimate + (third > MIN_MARGIN ? third : MIN_MARGIN);
}
