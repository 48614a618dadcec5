import { MAX_TRANSACTION_GAS } from "./chains";

/**
 * The minimum gas margin, which covers more than six first-time storage writes. For example, an undelegation can cost
 * 94,000 more gas when it is mined a second after the estimate.
 */
const MIN_MARGIN = 150_000n;

/** The most that one payout can cost: the gas that `BoundedPayment` forwards to a token, and recording a failure. */
const PAYOUT_GAS = 450_000n;

/**
 * Adds a safety margin to a gas estimate. A transaction can have more accounting to do if it is mined in a later
 * second, in a new week, or after someone else's transaction. Unused gas is not charged.
 *
 * @param recipients The number of accounts that the call pays in turn. A recipient's code can be cheap in the estimate
 * and use up its gas in the transaction. Without room for that, the next payout would make the whole call revert.
 * @returns The gas limit, which the margin never takes above the chain's maximum.
 */
export function withGasMargin(estimate: bigint, recipients = 0): bigint {
  if (estimate > MAX_TRANSACTION_GAS) return estimate;
  const third = estimate / 3n;
  const limit = estimate + (third > MIN_MARGIN ? third : MIN_MARGIN) + BigInt(recipients) * PAYOUT_GAS;
  return limit < MAX_TRANSACTION_GAS ? limit : MAX_TRANSACTION_GAS;
}
