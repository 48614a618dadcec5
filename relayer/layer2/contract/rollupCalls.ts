import { getBytes, hexlify } from "ethers";
import type { Args, Returned } from "../../../protocol/contractAbi";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { hexToBytes } from "../../../protocol/hex";
import {
  stateHash,
  DATA_MODE,
  batchHash,
  calldataCommitment,
  decodeSegments,
  type Batch,
  type DataMode,
  type StateHeader,
} from "../../../protocol/layer2/batch";
import { blobsCommitment } from "../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import type { KnownBatch } from "../replica/knownBatch";
import type { PostedBatch } from "../replica/replica";

/** An L1 queue entry as stored in the rollup contract. */
export type StoredL1QueueEntry = Returned<RollupAbi, "l1QueueEntryOf">;

/** Latest batch and length of the queue, as returned by `head`. */
export type RollupHead = Returned<RollupAbi, "head">;

/** A batch poster's status, as returned by `posterOf`. */
export type PosterView = Returned<RollupAbi, "posterOf">;

/** State claimed by a poster. */
export interface BatchClaim {
  readonly parent: Uint8Array;
  readonly parentBlock: bigint;
  readonly state: StateHeader;
  readonly time: bigint;
  readonly queueTime: bigint;
}

type AbiBatch = Args<RollupAbi, "finalState">[0];

/** Converts a batch to the struct that the rollup contract's functions take. */
export function abiBatch(batch: Batch): AbiBatch {
  const { parent, poster, data, state } = batch;
  return {
    ...batch,
    parent: hexlify(parent),
    poster: hexlify(poster),
    data: hexlify(data),
    state: abiState(state),
  };
}

export function abiState({ root, nextLeaf, queue, work }: StateHeader): AbiBatch["state"] {
  return { root: hexlify(root), nextLeaf, queue, work };
}

/** Decoded call that posts a batch. */
export interface PostingCall {
  readonly claim: BatchClaim;
  readonly mode: DataMode;
  /** Segments in calldata; empty for blobs. */
  readonly segments: Uint8Array;
  /** Number of segments in blobs; 0 for calldata. */
  readonly count: number;
}

/** The number of hex characters in an ABI word (`WORD`), and in the `0x` prefix plus function selector (`SELECTOR`). */
const WORD = 64;
const SELECTOR = 10;
/**
 * The number of ABI words before the segment data. The claim takes eight words. The ninth is the offset of the segments
 * in `postBatch`, or the segment count in `postBlobs`.
 */
const HEAD_WORDS = 9;

/** Decodes a call of `postBatch` or `postBlobs`; undefined for any other or a malformed one. */
export function decodePosting(input: string): PostingCall | undefined {
  const selector = input.slice(0, SELECTOR);
  const postBatch = ROLLUP.getFunction("postBatch");
  const postBlobs = ROLLUP.getFunction("postBlobs");
  if (selector !== postBatch.selector && selector !== postBlobs.selector) return undefined;
  const inCalldata = selector === postBatch.selector;
  try {
    // Decode only the first words, which both functions share. ethers would need 60 ms for a full batch's segments.
    const head = input.slice(SELECTOR, SELECTOR + HEAD_WORDS * WORD);
    const [claim, count] = ROLLUP.decodeFunctionData("postBlobs", `${postBlobs.selector}${head}`);
    const { root, nextLeaf, queue, work } = claim.state;
    return {
      claim: {
        parent: getBytes(claim.parent),
        parentBlock: claim.parentBlock,
        state: { root: getBytes(root), nextLeaf: Number(nextLeaf), queue, work },
        time: claim.time,
        queueTime: claim.queueTime,
      },
      mode: inCalldata ? DATA_MODE.Calldata : DATA_MODE.Blobs,
      segments: inCalldata ? segmentsOf(input) : new Uint8Array(),
      count: inCalldata ? 0 : Number(count),
    };
  } catch {
    return undefined;
  }
}

/**
 * Extracts the segment bytes from `postBatch` calldata. Like the contract, it does not require the last word to be
 * padded.
 */
function segmentsOf(input: string): Uint8Array {
  const wordAt = (digit: number): bigint => BigInt(`0x${input.slice(digit, digit + WORD)}`);
  const position = SELECTOR + 2 * Number(wordAt(SELECTOR + (HEAD_WORDS - 1) * WORD));
  const start = position + WORD;
  const end = start + 2 * Number(wordAt(position));
  if (end > input.length) throw new RangeError("The segments extend past the end of the calldata.");
  return hexToBytes(`0x${input.slice(start, end)}`);
}

/** Initial batch of a rollup, created in the block of its deployment. */
export function firstBatch(block: { readonly number: bigint; readonly timestamp: bigint }): Batch {
  const time = block.timestamp;
  return {
    number: 0n,
    parent: new Uint8Array(32),
    state: { root: new Uint8Array(32), nextLeaf: 1, queue: 0n, work: 0n },
    time,
    queueTime: time,
    postedAt: time,
    blockNumber: block.number,
    poster: new Uint8Array(20),
    mode: DATA_MODE.Calldata,
    segments: 0,
    data: new Uint8Array(32),
  };
}

/** The fields of a batch that the rollup contract fills in when the batch is posted. */
export interface PostingPlace {
  readonly number: bigint;
  readonly postedAt: bigint;
  readonly blockNumber: bigint;
  readonly poster: string;
}

/**
 * Assembles a batch from the decoded posting call, the fields that the contract fills in, and the segment count and
 * data commitment.
 */
function batchOf(
  { claim, mode }: PostingCall,
  { number, postedAt, blockNumber, poster }: PostingPlace,
  { segments, data }: Pick<Batch, "segments" | "data">,
): Batch {
  const { parent, state, time, queueTime } = claim;
  const where = { postedAt, blockNumber, poster: getBytes(poster) };
  return { number, parent, state, time, queueTime, ...where, mode, segments, data };
}

/** Batch posted in calldata; undefined if the contract would reject its segments. */
export function calldataBatch(crypto: LedgerCrypto, call: PostingCall, place: PostingPlace): PostedBatch | undefined {
  const segments = decodeSegments(call.segments, stateHash(crypto, call.claim.state));
  if (segments === undefined) return undefined;
  const data = calldataCommitment(crypto, segments);
  const batch = batchOf(call, place, { segments: segments.length, data });
  return { batch, hash: hexlify(batchHash(crypto, batch)), segments };
}

/** Batch posted in blobs. */
export function blobBatch(
  crypto: LedgerCrypto,
  call: PostingCall,
  place: PostingPlace,
  blobHashes: readonly string[],
): KnownBatch {
  const data = blobsCommitment(
    crypto,
    blobHashes.map((hash) => getBytes(hash)),
  );
  const batch = batchOf(call, place, { segments: call.count, data });
  return { batch, hash: hexlify(batchHash(crypto, batch)) };
}
