import { MAX_IN_SEGMENT, METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import { WORK_RATES, type WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import type { TransactionKind } from "../../../../protocol/layer2/transactions/transactions";

/** Full capacity of the L1 batch rate limit, in microseconds of work per second. */
export const WHOLE_CLOCK = 1_000_000;

/** Returns the cost of a transaction's share of a segment, in microseconds of the L1 batch rate limit. */
export function segmentMicros(rates: WorkRates, kind: TransactionKind): number {
  return Number(rates.segmentMicros) / Math.min(MAX_IN_SEGMENT, Math.floor(SEGMENT_METER / METER[kind]));
}

/** Converts gas used by game rules into microseconds of the L1 batch rate limit. */
export const gasMicros = (rates: WorkRates, gas: bigint | number): number => Number(gas) / Number(rates.gasPerMicro);

/** Returns a transaction's execution time as a multiple of a transfer's, excluding calls to game rules. */
export const unitsOf = (kind: TransactionKind): number => METER[kind] / METER.Transfer;

/** Converts gas used by game rules into execution time, as a multiple of a transfer's. */
export const unitsOfGas = (gas: bigint): number => gasMicros(WORK_RATES, gas) / segmentMicros(WORK_RATES, "Transfer");
