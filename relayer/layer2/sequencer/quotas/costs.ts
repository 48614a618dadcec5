import { MAX_IN_SEGMENT, METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import type { WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { workOfTransaction } from "../../../../protocol/layer2/work";
import type { TransactionKind } from "../../../../protocol/layer2/transactions/transactions";

/** Full capacity of the L1 batch rate limit, in microseconds of work per second. */
export const WHOLE_CLOCK = 1_000_000;
/** The gas that game rules may use in the time in which the sequencer executes a transfer. */
const GAS_PER_UNIT = 2_200;

/**
 * Returns what the L1 batch rate limit charges for a transaction, in microseconds. That is its work and its share of a
 * segment.
 * @param work The transaction's work. The default is the part that is known before its execution.
 */
export function chargeOf(rates: WorkRates, kind: TransactionKind, work = workOfTransaction(kind)): number {
  const inSegment = Math.min(MAX_IN_SEGMENT, Math.floor(SEGMENT_METER / METER[kind]));
  return Number(rates.segmentMicros) / inSegment + work / Number(rates.gasPerMicro);
}

/** Returns a transaction's execution time as a multiple of a transfer's, excluding calls to game rules. */
export const unitsOf = (kind: TransactionKind): number => METER[kind] / METER.Transfer;

/** Converts gas used by game rules into execution time, as a multiple of a transfer's. */
export const unitsOfGas = (gas: number): number => gas / GAS_PER_UNIT;
