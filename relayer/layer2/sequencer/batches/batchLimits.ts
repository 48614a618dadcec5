import { MAX_SEGMENT_BODY, type PostedSegment } from "../../../../protocol/layer2/batch";
import { MAX_BLOB_BODY, SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import { MAX_IN_SEGMENT, METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import type { SignedTransaction } from "../../../../protocol/layer2/transactions/transactions";
import type { DataRoute } from "../../../config/config";
import type { Engine } from "../execution/engine";
import { MICROS, savedMicros, type RateLimitParams } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { MAX_CALL_GAS } from "../../../../protocol/game/gameCall";

/** Limits of a batch and its parts. */
export interface BatchLimits {
  readonly transactions: number;
  /** Size of its data on layer 1. */
  readonly bytes: number;
  readonly segments: number;
  readonly segmentBytes: number;
  /** Queue entries per batch. */
  readonly entries: number;
  /** Gas granted to rules above which it takes no further transaction. */
  readonly gas: bigint;
  /** Maximum age of a batch with content. */
  readonly ageMs: number;
  /** The same while others wait for layer 1, which takes one at a time: a batch that is sealed later carries more. */
  readonly ageBehindMs: number;
  /** Age at which an empty batch is reopened, to update its clock. */
  readonly emptyAgeMs: number;
}

/** Length and state hash of a segment, apart from its body. */
const SEGMENT_OVERHEAD = 34;
/** Data per transaction. The limit is 131,072 bytes, minus the envelope and the call's other arguments. */
const CALLDATA_BYTES = 126_000;
const CALLDATA_SEGMENTS = 256;
/** Blobs per transaction and per block (BEP-336). */
const MAX_BLOBS = 6;
/** Entries that fit into a segment if all are forced transactions of the most expensive kind. */
const HEAVIEST_ENTRIES = Math.floor(SEGMENT_METER / Math.max(...Object.values(METER)));
/** Gas of a timeout, which calls rules twice. */
const HEAVIEST_ENTRY_GAS = BigInt(2 * MAX_CALL_GAS);
const MAX_RULES_MICROS = 60n * MICROS;
/** Old entries that layer 1 requires of a batch: `Rollup.MAX_FORCED`. */
export const MAX_FORCED = 128;

type HardLimits = Pick<BatchLimits, "bytes" | "segments" | "segmentBytes" | "entries">;

/** Hard limits of layer 1 for a data route; `cheapest` stays within both. */
export function hardLimits(route: DataRoute, blobs: number): HardLimits {
  if (route === "calldata") return within(CALLDATA_BYTES, CALLDATA_SEGMENTS, MAX_SEGMENT_BODY);
  const slots = SLOTS_PER_BLOB * blobs;
  if (route === "blobs") return within(slots * (MAX_BLOB_BODY + SEGMENT_OVERHEAD), slots, MAX_BLOB_BODY);
  return within(CALLDATA_BYTES, Math.min(CALLDATA_SEGMENTS, slots), MAX_BLOB_BODY);
}

/**
 * Limits such that all entries fit into a batch's segments, whatever their proofs cost, with one segment left for
 * transactions.
 */
function within(bytes: number, segments: number, segmentBytes: number): HardLimits {
  return { bytes, segments, segmentBytes, entries: HEAVIEST_ENTRIES * (segments - 1) };
}

/**
 * Limits that keep a batch's work below what layer 1's clock saves up, or it could never be posted: rules get half of
 * that, and at most a minute.
 */
export function workLimits({ rates, challengeSeconds }: RateLimitParams): Pick<BatchLimits, "gas" | "entries"> {
  const half = savedMicros(challengeSeconds) / 2n;
  const gas = (half < MAX_RULES_MICROS ? half : MAX_RULES_MICROS) * rates.gasPerMicro;
  return { gas, entries: entriesFor(gas) };
}

/** Entries whose calls cannot get more than `gas`, but at least as many as layer 1 may require. */
export function entriesFor(gas: bigint): number {
  return Math.max(MAX_FORCED, Number(gas / HEAVIEST_ENTRY_GAS));
}

/**
 * True if layer 1 accepts these segments by this route. The log may contain batches that were sealed for the other one.
 */
export function fitsIn(route: Exclude<DataRoute, "cheapest">, segments: readonly PostedSegment[]): boolean {
  const { bytes, segments: max, segmentBytes } = hardLimits(route, MAX_BLOBS);
  const length = segments.reduce((sum, { body }) => sum + body.length + SEGMENT_OVERHEAD, 0);
  return segments.length <= max && length <= bytes && segments.every(({ body }) => body.length <= segmentBytes);
}

/** Action needed before something can be added. */
export type Fit = "fits" | "cut" | "seal";

/** Checks whether a transaction of this length fits into the open segment and batch. */
export function fitOf(engine: Engine, signed: SignedTransaction, bytes: number, limits: BatchLimits): Fit {
  const batch = engine.open;
  if (batch === undefined) return "seal";
  const { segment } = batch;
  if (batch.transactions >= limits.transactions || batch.gas > limits.gas) return "seal";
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
