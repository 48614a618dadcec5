import { MAX_TRANSACTION_GAS } from "../../../protocol/chains";

/** Adds a quarter to an estimate, up to the largest gas limit of a transaction. */
export function gasLimitFor(estimated: bigint): bigint {
  const wanted = estimated + estimated / 4n;
  return wanted > MAX_TRANSACTION_GAS && estimated <= MAX_TRANSACTION_GAS ? MAX_TRANSACTION_GAS : wanted;
}
