import type { LedgerCrypto } from "./crypto";

/** Where a batch's data segments are published on layer 1. */
export const DATA_MODE = { Calldata: 0, Blobs: 1 } as const;
export type DataMode = (typeof DATA_MODE)[keyof typeof DATA_MODE];

/** The values that a state hash commits to. */
export interface StateHeader {
  readonly root: Uint8Array;
  readonly nextLeaf: number;
  readonly queue: bigint;
  /** The total work that executing all segments so far has caused a follower (see `work.ts`). */
  readonly work: bigint;
}

/** A batch that was posted to layer 1. Mirrors `contracts/layer2/types/Batch.sol`. */
export interface Batch {
  readonly number: bigint;
  readonly parent: Uint8Array;
  readonly state: StateHeader;
  readonly time: bigint;
  readonly queueTime: bigint;
  readonly postedAt: bigint;
  readonly blockNumber: bigint;
  readonly poster: Uint8Array;
  readonly mode: DataMode;
  readonly segments: number;
  readonly data: Uint8Array;
}

/** A segment of a posted batch. It consists of its data and the hash that the poster claims for the state after it. */
export interface PostedSegment {
  readonly body: Uint8Array;
  readonly claimed: Uint8Array;
}

const WORD = 32;
const LENGTH_BYTES = 2;
/** Longest segment that layer 1 accepts in calldata, in bytes. */
export const MAX_SEGMENT_BODY = 6_000;

/** Computes the batch hash that layer 1 stores, `keccak256(abi.encode(batch))`. */
export function batchHash(crypto: LedgerCrypto, batch: Batch): Uint8Array {
  const { state } = batch;
  const words = [
    batch.number,
    batch.parent,
    state.root,
    state.nextLeaf,
    state.queue,
    state.work,
    batch.time,
    batch.queueTime,
    batch.postedAt,
    batch.blockNumber,
    batch.poster,
    batch.mode,
    batch.segments,
    batch.data,
  ];
  const bytes = new Uint8Array(WORD * words.length);
  const view = new DataView(bytes.buffer);
  words.forEach((word, i) => {
    if (word instanceof Uint8Array) bytes.set(word, WORD * (i + 1) - word.length);
    else view.setBigUint64(WORD * (i + 1) - 8, BigInt(word));
  });
  return crypto.keccak256(bytes);
}

/**
 * Computes a segment's hash, `keccak256(claimed ‖ keccak256(body))`, where `claimed` is the hash of the state after the
 * segment.
 */
export function segmentHash(crypto: LedgerCrypto, segment: PostedSegment): Uint8Array {
  const bytes = new Uint8Array(2 * WORD);
  bytes.set(segment.claimed, 0);
  bytes.set(crypto.keccak256(segment.body), WORD);
  return crypto.keccak256(bytes);
}

/** Computes `batch.data` for a batch that is posted as calldata. It is the hash of the concatenated segment hashes. */
export function calldataCommitment(crypto: LedgerCrypto, segments: readonly PostedSegment[]): Uint8Array {
  const hashes = new Uint8Array(WORD * segments.length);
  segments.forEach((segment, i) => hashes.set(segmentHash(crypto, segment), WORD * i));
  return crypto.keccak256(hashes);
}

/**
 * Encodes the `segments` argument of `postBatch`. The last segment's state hash is omitted, because it is that of the
 * batch. Throws a `RangeError` if there are no segments or if one is too long.
 */
export function encodeSegments(segments: readonly PostedSegment[]): Uint8Array {
  if (segments.length === 0) throw new RangeError("a batch must have at least one segment");
  const parts = segments.map(({ body, claimed }, i) => {
    if (body.length > MAX_SEGMENT_BODY) throw new RangeError(`segment ${i} is too large: ${body.length} bytes`);
    const last = i + 1 === segments.length;
    const part = new Uint8Array(LENGTH_BYTES + body.length + (last ? 0 : WORD));
    new DataView(part.buffer).setUint16(0, body.length);
    part.set(body, LENGTH_BYTES);
    if (!last) part.set(claimed, LENGTH_BYTES + body.length);
    return part;
  });
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

/**
 * Decodes a batch's segments from calldata. Returns undefined if layer 1 would reject them.
 * @param last The hash of the batch's final state, which is the claimed state of the last segment.
 */
export function decodeSegments(bytes: Uint8Array, last: Uint8Array): readonly PostedSegment[] | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const segments: PostedSegment[] = [];
  for (let offset = 0; ;) {
    if (offset + LENGTH_BYTES > bytes.length) return undefined;
    const end = offset + LENGTH_BYTES + view.getUint16(offset);
    if (end > bytes.length || end - offset - LENGTH_BYTES > MAX_SEGMENT_BODY) return undefined;
    const body = bytes.slice(offset + LENGTH_BYTES, end);
    if (end === bytes.length) {
      segments.push({ body, claimed: last });
      return segments;
    }
    if (end + WORD > bytes.length) return undefined;
    segments.push({ body, claimed: bytes.slice(end, end + WORD) });
    offset = end + WORD;
  }
}

/**
 * Computes the hash of a layer 2 state, which commits to its root, next leaf index, L1 queue position and work
 * counter.
 */
export function stateHash(crypto: LedgerCrypto, { root, nextLeaf, queue, work }: StateHeader): Uint8Array {
  const bytes = new Uint8Array(52);
  bytes.set(root, 0);
  const numbers = new DataView(bytes.buffer);
  numbers.setUint32(32, nextLeaf);
  numbers.setBigUint64(36, queue);
  numbers.setBigUint64(44, work);
  return crypto.keccak256(bytes);
}

/** Returns the hash of the state that a batch claims as its result. */
export function claimedState(crypto: LedgerCrypto, { state }: Batch): Uint8Array {
  return stateHash(crypto, state);
}
