import { MAX_IN_SEGMENT, METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import { WORK_RATES, type WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import type { TransactionKind } from "../../../../protocol/layer2/transactions/transactions";

/** Microseconds of work that layer 1's clock admits in a second. */
export const WHOLE_CLOCK = 1_000_000;

/** Time of layer 1's work clock for a transaction's share of a segment. */
export function segmentMicros(rates: WorkRates, kind: TransactionKind): number {
  return Number(rates.segmentMicros) / Math.min(MAX_IN_SEGMENT, Math.floor(SEGMENT_METER / METER[kind]));
}

/** Time of layer 1's work clock for gas of rules. */
export const gasMicros = (rates: WorkRates, gas: bigint | number): number => Number(gas) / Number(rates.gasPerMicro);

/** Time that a transaction takes the executing thread, in transfers, without its calls to rules. */
export const unitsOf = (kind: TransactionKind): number => METER[kind] / METER.Transfer;

/** Time that gas of rules takes the executing thread, in transfers. */
export const unitsOfGas = (gas: bigint): number => gasMicros(WORK_RATES, gas) / segmentMicros(WORK_RATES, "Transfer");
