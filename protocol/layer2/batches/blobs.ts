import type { PostedSegment } from "../batch";
import type { LedgerCrypto } from "../crypto";

/** Field elements of a blob (EIP-4844); each takes 32 bytes and carries 31. */
export const ELEMENTS_PER_BLOB = 4_096;
const ELEMENT_BYTES = 32;
const CARRIED_BYTES = 31;
export const BLOB_BYTES = ELEMENTS_PER_BLOB * ELEMENT_BYTES;
/** Segments per blob. */
export const SLOTS_PER_BLOB = 64;
const SLOT_ELEMENTS = ELEMENTS_PER_BLOB / SLOTS_PER_BLOB;
const SLOT_BYTES = SLOT_ELEMENTS * CARRIED_BYTES;
const LENGTH_BYTES = 2;
const WORD = 32;
/** Length and state hash before each body. */
const HEAD_BYTES = LENGTH_BYTES + WORD;
/** Field elements of the head, which a proof opens for the previous segment. */
const HEAD_ELEMENTS = 2;
/** Longest body; a slot that claims more has an empty body. */
export const MAX_BLOB_BODY = SLOT_BYTES - HEAD_BYTES;

/** Order of the scalar field of KZG commitments. */
const MODULUS = 0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001n;
/** A primitive root of unity of order `ELEMENTS_PER_BLOB`. */
const ROOT = 0x564c0a11a0f704f4fc3e8acfe0f8245f0ad1347b378fbf96e206da11a5d36306n;

/** KZG operations, injected because implementations differ in speed. */
export interface Kzg {
  /** 48 bytes. */
  readonly blobToKzgCommitment: (blob: Uint8Array) => Uint8Array;
  /** Proves that the blob's polynomial has `value` at `point`. */
  readonly prove: (blob: Uint8Array, point: bigint) => { readonly value: Uint8Array; readonly proof: Uint8Array };
  /** EIP-4844: 0x01 and the end of a commitment's SHA-256. */
  readonly versionedHash: (commitment: Uint8Array) => Uint8Array;
}

/** The first field elements of a slot, with their proofs. */
export interface SlotOpening {
  readonly commitment: Uint8Array;
  readonly values: readonly Uint8Array[];
  /** 48 bytes each. */
  readonly proofs: Uint8Array;
}

/** Proof of one segment of a batch in blobs. Twin of `BlobOpening` in `contracts/layer2/BlobSegments.sol`. */
export interface BlobOpening {
  readonly versionedHashes: readonly Uint8Array[];
  /** Opening of the previous slot; empty for the first segment. */
  readonly before: SlotOpening;
  readonly shown: SlotOpening;
}

/** ABI type of a `BlobOpening`. */
export const BLOB_OPENING_TYPE =
  "tuple(bytes32[] versionedHashes, tuple(bytes commitment, bytes32[] values, bytes proofs) before, " +
  "tuple(bytes commitment, bytes32[] values, bytes proofs) shown)";

/** Encodes segments into blobs, 64 each. Throws a RangeError for no segment or one too long. */
export function encodeBlobs(segments: readonly PostedSegment[]): readonly Uint8Array[] {
  if (segments.length === 0) throw new RangeError("a batch must have at least one segment");
  const blobs = Array.from({ length: Math.ceil(segments.length / SLOTS_PER_BLOB) }, () => new Uint8Array(BLOB_BYTES));
  segments.forEach(({ body, claimed }, i) => {
    if (body.length > MAX_BLOB_BODY) throw new RangeError(`segment ${i} is too large for a blob: ${body.length} bytes`);
    const slot = new Uint8Array(HEAD_BYTES + body.length);
    new DataView(slot.buffer).setUint16(0, body.length);
    slot.set(claimed, LENGTH_BYTES);
    slot.set(body, HEAD_BYTES);
    const blob = blobs[Math.floor(i / SLOTS_PER_BLOB)] as Uint8Array;
    const first = (i % SLOTS_PER_BLOB) * SLOT_ELEMENTS;
    for (let element = 0; element * CARRIED_BYTES < slot.length; element++) {
      const part = slot.subarray(element * CARRIED_BYTES, (element + 1) * CARRIED_BYTES);
      blob.set(part, (first + element) * ELEMENT_BYTES + 1);
    }
  });
  return blobs;
}

/**
 * Decodes the segments of posted blobs. Total: every blob has exactly one reading.
 * @param count Segments of the batch, at most 64 per blob.
 * @param last Hash of the batch's state, which its last segment claims.
 */
export function decodeBlobs(blobs: readonly Uint8Array[], count: number, last: Uint8Array): readonly PostedSegment[] {
  return Array.from({ length: count }, (_, i) => {
    const slot = slotOf(blobs, i);
    const claimed = i + 1 === count ? last : slot.slice(LENGTH_BYTES, HEAD_BYTES);
    return { body: slot.slice(HEAD_BYTES, HEAD_BYTES + bodyLength(slot)), claimed };
  });
}

/** `batch.data` of a batch in blobs. */
export function blobsCommitment(crypto: LedgerCrypto, versionedHashes: readonly Uint8Array[]): Uint8Array {
  const hashes = new Uint8Array(WORD * versionedHashes.length);
  versionedHashes.forEach((hash, i) => hashes.set(hash, WORD * i));
  return crypto.keccak256(hashes);
}

/** Evaluation point of field element `index`: the roots of unity in bit-reversed order. */
export function pointOf(index: number): bigint {
  let point = 1n;
  let power = ROOT;
  for (let bit = ELEMENTS_PER_BLOB >> 1; bit !== 0; bit >>= 1) {
    if ((index & bit) !== 0) point = (point * power) % MODULUS;
    power = (power * power) % MODULUS;
  }
  return point;
}

/** Proves segment number `segment`: one proof for each of its field elements, and two for the state before it. */
export function openBlobSegment(kzg: Kzg, blobs: readonly Uint8Array[], segment: number): BlobOpening {
  const slot = slotOf(blobs, segment);
  const elements = Math.max(HEAD_ELEMENTS, Math.ceil((HEAD_BYTES + bodyLength(slot)) / CARRIED_BYTES));
  const none = { commitment: new Uint8Array(), values: [], proofs: new Uint8Array() };
  const commitments = blobs.map((blob) => kzg.blobToKzgCommitment(blob));
  const openOf = (of: number, count: number): SlotOpening => {
    const at = Math.floor(of / SLOTS_PER_BLOB);
    const first = (of % SLOTS_PER_BLOB) * SLOT_ELEMENTS;
    const blob = blobs[at] as Uint8Array;
    const shown = Array.from({ length: count }, (_, i) => kzg.prove(blob, pointOf(first + i)));
    const proofs = Uint8Array.from(shown.flatMap(({ proof }) => [...proof]));
    return { commitment: commitments[at] as Uint8Array, values: shown.map(({ value }) => value), proofs };
  };
  return {
    versionedHashes: commitments.map((commitment) => kzg.versionedHash(commitment)),
    before: segment === 0 ? none : openOf(segment - 1, HEAD_ELEMENTS),
    shown: openOf(segment, elements),
  };
}

/** Bytes of a slot: the lower 31 of each field element. */
function slotOf(blobs: readonly Uint8Array[], segment: number): Uint8Array {
  const blob = blobs[Math.floor(segment / SLOTS_PER_BLOB)] as Uint8Array;
  const first = (segment % SLOTS_PER_BLOB) * SLOT_ELEMENTS;
  const slot = new Uint8Array(SLOT_BYTES);
  for (let element = 0; element < SLOT_ELEMENTS; element++) {
    const start = (first + element) * ELEMENT_BYTES + 1;
    slot.set(blob.subarray(start, start + CARRIED_BYTES), element * CARRIED_BYTES);
  }
  return slot;
}

function bodyLength(slot: Uint8Array): number {
  const length = new DataView(slot.buffer, slot.byteOffset).getUint16(0);
  return length > MAX_BLOB_BODY ? 0 : length;
}
