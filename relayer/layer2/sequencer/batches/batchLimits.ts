import { MAX_SEGMENT_BODY, type PostedSegment } from "../../../../protocol/layer2/batch";
import { MAX_BLOB_BODY, SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import { MAX_IN_SEGMENT, METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import { HEAVIEST_ENTRY_WORK } from "../../../../protocol/layer2/work";
import type { SignedTransaction } from "../../../../protocol/layer2/transactions/transactions";
import type { DataRoute } from "../../../config/config";
import type { Engine } from "../execution/engine";
import type { GasMargin } from "../execution/gasLimit";
import { MICROS, savedMicros, type RateLimitParams } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { MAX_CALL_GAS } from "../../../../protocol/game/gameCall";

/** Limits of a batch and its parts. */
export interface BatchLimits {
  readonly transactions: number;
  /** The maximum size of a batch's data on layer 1, in bytes. */
  readonly bytes: number;
  readonly segments: number;
  readonly segmentBytes: number;
  /** The maximum number of L1 queue entries per batch. */
  readonly entries: number;
  /** The limit on the work that a batch adds to the state's counter. Above it, the batch takes no more transactions. */
  readonly work: bigint;
  readonly gasMargin: GasMargin;
  /** The age at which a non-empty batch is sealed. */
  readonly ageMs: number;
  /**
   * Replaces `ageMs` while earlier batches are waiting to be posted. Layer 1 accepts batches one at a time, so sealing
   * later lets a batch hold more transactions.
   */
  readonly ageBehindMs: number;
  /** The age at which an empty batch is reopened to refresh its timestamp. */
  readonly emptyAgeMs: number;
}

/** The bytes that a segment needs in addition to its body, for its length prefix and state hash. */
export const SEGMENT_OVERHEAD = 34;
/**
 * The maximum batch data in one calldata transaction. It is the transaction size limit of 131,072 bytes, minus room for
 * the envelope and the call's other arguments.
 */
const CALLDATA_BYTES = 126_000;
const CALLDATA_SEGMENTS = 256;
/** Blobs per transaction and per block (BEP-336). */
const MAX_BLOBS = 6;
/** The number of L1 queue entries that fit in a segment if all are forced transactions of the most expensive kind. */
const HEAVIEST_ENTRIES = Math.floor(SEGMENT_METER / Math.max(...Object.values(METER)));
/** The maximum work of one L1 queue entry. The worst case is a forced timeout, which makes two calls to rules. */
const MAX_ENTRY_WORK = BigInt(HEAVIEST_ENTRY_WORK + 2 * MAX_CALL_GAS);
const MAX_WORK_MICROS = 60n * MICROS;
/**
 * The maximum number of overdue L1 queue entries that layer 1 requires a batch to consume. Equal to
 * `Rollup.MAX_FORCED`.
 */
export const MAX_FORCED = 128;

type HardLimits = Pick<BatchLimits, "bytes" | "segments" | "segmentBytes" | "entries">;

/**
 * Returns layer 1's hard limits for a batch that is posted in calldata or in blobs. For `cheapest`, the limits satisfy
 * both.
 */
export function hardLimits(route: DataRoute, blobs: number): HardLimits {
  if (route === "calldata") return within(CALLDATA_BYTES, CALLDATA_SEGMENTS, MAX_SEGMENT_BODY);
  const slots = SLOTS_PER_BLOB * blobs;
  if (route === "blobs") return within(slots * (MAX_BLOB_BODY + SEGMENT_OVERHEAD), slots, MAX_BLOB_BODY);
  return within(CALLDATA_BYTES, Math.min(CALLDATA_SEGMENTS, slots), MAX_BLOB_BODY);
}

/**
 * Builds the hard limits. The entry limit is chosen so that the L1 queue entries always fit in the batch's segments,
 * whatever their proof cost, and leave one segment for transactions.
 */
function within(bytes: number, segments: number, segmentBytes: number): HardLimits {
  return { bytes, segments, segmentBytes, entries: HEAVIEST_ENTRIES * (segments - 1) };
}

/**
 * Returns the limits that keep a batch within the burst capacity of layer 1's batch rate limit. A batch that exceeded
 * that capacity could never be posted. The work counter may use half of the capacity, and at most one minute of
 * it.
 */
export function workLimits({ rates, challengeSeconds }: RateLimitParams): Pick<BatchLimits, "work" | "entries"> {
  const half = savedMicros(challengeSeconds) / 2n;
  const work = (half < MAX_WORK_MICROS ? half : MAX_WORK_MICROS) * rates.gasPerMicro;
  return { work, entries: entriesFor(work) };
}

/**
 * Returns how many L1 queue entries a batch can consume without adding more than `work` to the counter, even in
 * the worst case. The result is at least `MAX_FORCED`, because layer 1 may require that many.
 */
export function entriesFor(work: bigint): number {
  return Math.max(MAX_FORCED, Number(work / MAX_ENTRY_WORK));
}

/**
 * Returns true if these segments are within layer 1's limits for the given posting route. The check is needed because
 * the write-ahead log may contain batches that were sealed for the other route.
 */
export function fitsIn(route: Exclude<DataRoute, "cheapest">, segments: readonly PostedSegment[]): boolean {
  const { bytes, segments: max, segmentBytes } = hardLimits(route, MAX_BLOBS);
  const length = segments.reduce((sum, { body }) => sum + body.length + SEGMENT_OVERHEAD, 0);
  return segments.length <= max && length <= bytes && segments.every(({ body }) => body.length <= segmentBytes);
}

/**
 * Whether a transaction can be added as is (`fits`), or requires first ending the current segment (`cut`) or sealing
 * the batch (`seal`).
 */
export type Fit = "fits" | "cut" | "seal";

/** Checks whether a transaction of this length fits into the open segment and batch. */
export function fitOf(engine: Engine, signed: SignedTransaction, bytes: number, limits: BatchLimits): Fit {
  const batch = engine.open;
  if (batch === undefined) return "seal";
  const { segment } = batch;
  if (batch.transactions >= limits.transactions || batch.work > limits.work) return "seal";
  if (batch.bytes + SEGMENT_OVERHEAD * (batch.segments + 2) + bytes + 1 > limits.bytes) return "seal";
  const fits =
    segment.count < MAX_IN_SEGMENT &&
    segment.meter + METER[signed.transaction.kind] <= SEGMENT_METER &&
    segment.bytes + bytes <= limits.segmentBytes;
  if (fits) return "fits";
  return batch.segments + 2 > limits.segments ? "seal" : "cut";
}

/** True if an entry with this proof cost fits into the open segment. */
export function entryFits(segment: { readonly count: number; readonly meter: number }, meter: number): boolean {
  return segment.count < MAX_IN_SEGMENT && segment.meter + meter <= SEGMENT_METER;
}
