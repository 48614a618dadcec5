import { LIMIT_STEP } from "../../../../protocol/layer2/transactions/transactions";

/** A call to a game's rules that the sequencer has executed. */
export interface MeteredCall {
  /** The gas that the call was given. */
  readonly callGas: number;
  readonly gasUsed: number;
  readonly hasResult: boolean;
}

/** The gas that a posted limit leaves beyond what the calls have used, in percent, or false to post no limits. */
export type GasMargin = number | false;

/** Whether layer 1 may charge more gas for a call than the sequencer's EVM does. No limits are posted while it may. */
export interface RepricingRisk {
  readonly isPossible: boolean;
}

/**
 * Returns the gas limit with which to post a transaction whose calls were executed with their game's full `callGas`.
 * Returns undefined if a limit would save nothing, or would make the batch invalid because a call had no result.
 */
export function gasLimitFor(calls: readonly MeteredCall[], margin: GasMargin): number | undefined {
  if (margin === false || calls.length === 0 || calls.some(({ hasResult }) => !hasResult)) return undefined;
  const maxGasUsed = Math.max(...calls.map(({ gasUsed }) => gasUsed));
  const steps = Math.ceil((maxGasUsed * (100 + margin)) / (100 * LIMIT_STEP));
  const limit = LIMIT_STEP * Math.max(1, steps);
  // No game's `callGas` exceeds the largest limit that a prefix can hold.
  return calls.every(({ callGas }) => limit < callGas) ? limit : undefined;
}
