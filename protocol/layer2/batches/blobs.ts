import type { PostedSegment } from "../batch";
import type { LedgerCrypto } from "../crypto";

/** The number of field elements in an EIP-4844 blob. Each element occupies 32 bytes, of which 31 hold data. */
export const ELEMENTS_PER_BLOB = 4_096;
const ELEMENT_BYTES = 32;
const CARRIED_BYTES = 31;
export const BLOB_BYTES = ELEMENTS_PER_BLOB * ELEMENT_BYTES;
/** The number of slots in a blob. A slot is a fixed-size region that holds one segment of a batch. */
export const SLOTS_PER_BLOB = 64;
const SLOT_ELEMENTS = ELEMENTS_PER_BLOB / SLOTS_PER_BLOB;
const SLOT_BYTES = SLOT_ELEMENTS * CARRIED_BYTES;
const LENGTH_BYTES = 2;
const WORD = 32;
/** The size of the header at the start of each slot, which holds the body's length and the claimed state hash. */
const HEAD_BYTES = LENGTH_BYTES + WORD;
/**
 * The number of field elements that a slot's header spans. A fraud proof opens these elements of the previous slot to
 * establish the state before the disputed segment.
 */
const HEAD_ELEMENTS = 2;
/**
 * The maximum size of a segment body in a blob, in bytes. A slot that declares a greater length is decoded as having an
 * empty body.
 */
export const MAX_BLOB_BODY = SLOT_BYTES - HEAD_BYTES;

/** Order of the scalar field of KZG commitments. */
const MODULUS = 0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001n;
/** A primitive root of unity of order `ELEMENTS_PER_BLOB`. */
const ROOT = 0x564c0a11a0f704f4fc3e8acfe0f8245f0ad1347b378fbf96e206da11a5d36306n;

/** KZG operations, injected because implementations differ in speed. */
export interface Kzg {
  /** Returns the blob's 48-byte KZG commitment. */
  readonly blobToKzgCommitment: (blob: Uint8Array) => Uint8Array;
  /** Proves that the blob's polynomial has `value` at `point`. */
  readonly prove: (blob: Uint8Array, point: bigint) => { readonly value: Uint8Array; readonly proof: Uint8Array };
  /**
   * Returns the EIP-4844 versioned hash, which is 0x01 followed by the last 31 bytes of the commitment's SHA-256 hash.
   */
  readonly versionedHash: (commitment: Uint8Array) => Uint8Array;
}

/** The leading field elements of a blob slot (the region that holds one segment), with their KZG proofs. */
export interface SlotOpening {
  readonly commitment: Uint8Array;
  readonly values: readonly Uint8Array[];
  /** The concatenated KZG proofs, 48 bytes for each value. */
  readonly proofs: Uint8Array;
}

/**
 * Proves the contents of one segment of a batch that was posted in blobs. Mirrors `BlobOpening` in
 * `contracts/layer2/BlobSegments.sol`.
 */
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

/**
 * Encodes segments into blobs, with up to 64 segments per blob.
 * @throws RangeError if there are no segments or a segment's body is too large.
 */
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
 * Decodes the segments of a batch from its posted blobs. Decoding never fails, and any blob contents decode to exactly
 * one result.
 * @param count The number of segments in the batch, at most 64 per blob.
 * @param last The batch's state hash, which is used as the claimed state of the last segment.
 */
export function decodeBlobs(blobs: readonly Uint8Array[], count: number, last: Uint8Array): readonly PostedSegment[] {
  return Array.from({ length: count }, (_, i) => {
    const slot = slotOf(blobs, i);
    const claimed = i + 1 === count ? last : slot.slice(LENGTH_BYTES, HEAD_BYTES);
    return { body: slot.slice(HEAD_BYTES, HEAD_BYTES + bodyLength(slot)), claimed };
  });
}

/**
 * Computes the `data` field of a batch that is posted in blobs, which is the Keccak-256 hash of the concatenated
 * versioned hashes.
 */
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

/**
 * Builds the KZG opening of the segment at index `segment`. It contains one proof for each field element that the
 * segment uses, and two proofs for the previous slot's header, which holds the state hash before the segment.
 */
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

/** Returns the data in a segment's slot by concatenating the low 31 bytes of each field element. */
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
