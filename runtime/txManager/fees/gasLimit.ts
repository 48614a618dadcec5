import { MAX_TRANSACTION_GAS } from "../../../protocol/chains";

/** Gas that the sender's balance should cover at the highest configured price. */
export const RESERVE_GAS = 5_000_000n;

/**
 * Returns a gas limit 25% above the estimate, capped at `MAX_TRANSACTION_GAS` unless the estimate itself exceeds that
 * cap.
 */
export function gasLimitFor(estimated: bigint): bigint {
  const wanted = estimated + estimated / 4n;
  return wanted > MAX_TRANSACTION_GAS && estimated <= MAX_TRANSACTION_GAS ? MAX_TRANSACTION_GAS : wanted;
}
