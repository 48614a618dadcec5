/**
 * The minimum gas margin, which covers more than six first-time storage writes. For example, an undelegation can cost
 * 94,000 more gas when it is mined a second after the estimate.
 */
const MIN_MARGIN = 150_000n;

/**
 * Adds a safety margin to a gas estimate. A transaction can have more accounting to do if it is mined in a later
 * second, in a new week, or after someone else's transaction. Unused gas is not charged.
 */
export function withGasMargin(estimate: bigint): bigint {
  const third = estimate / 3n;
  return estimate + (third > MIN_MARGIN ? third : MIN_MARGIN);
}
