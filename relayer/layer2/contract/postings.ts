import { hexlify } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { DATA_MODE, batchHash, type Batch, type PostedSegment } from "../../../protocol/layer2/batch";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import type { BlockBody } from "../../../runtime/ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import { blobBatch, calldataBatch, decodePosting } from "./rollupCalls";

const BATCH_POSTED = ROLLUP.getEvent("BatchPosted").topicHash;

/** A transaction that posts a batch. */
export interface Posting {
  /**
   * The posted batch. The contract assigns batch numbers and the calldata does not contain them, so `number` is 0 until
   * `postingOf` matches the batch to a known hash.
   */
  readonly batch: Batch;
  /** The layer 1 block in which the parent batch was posted. */
  readonly parentBlock: bigint;
  /** The batch's segments. Empty if the batch was posted in blobs. */
  readonly segments: readonly PostedSegment[];
  readonly blobs?: { readonly transaction: string; readonly hashes: readonly string[] };
}

/** Returns the log filter for a rollup's `BatchPosted` events. */
export const logsOfPostings = (rollup: string): LogFilter => ({ address: rollup, topics: [BATCH_POSTED] });

/**
 * Returns the transactions in a block that post a batch to the rollup. The results are unverified, so they may include
 * reverted transactions or ones that the RPC endpoint fabricated.
 */
export function postingsIn(crypto: LedgerCrypto, rollup: string, body: BlockBody): readonly Posting[] {
  return body.calls.flatMap(({ hash: transaction, from: poster, to, input, blobHashes }) => {
    const call = to === rollup ? decodePosting(input) : undefined;
    if (call === undefined) return [];
    const { parentBlock } = call.claim;
    const place = { number: 0n, postedAt: body.timestamp, blockNumber: body.number, poster };
    if (call.mode === DATA_MODE.Blobs) {
      const { batch } = blobBatch(crypto, call, place, blobHashes);
      return [{ batch, parentBlock, segments: [], blobs: { transaction, hashes: blobHashes } }];
    }
    const posted = calldataBatch(crypto, call, place);
    return posted === undefined ? [] : [{ batch: posted.batch, parentBlock, segments: posted.segments }];
  });
}

/** Returns the posting of the batch with this number and hash. */
export function postingOf(
  crypto: LedgerCrypto,
  postings: readonly Posting[],
  { number, hash }: { readonly number: bigint; readonly hash: string },
): Posting | undefined {
  for (const posting of postings) {
    const batch = { ...posting.batch, number };
    if (hexlify(batchHash(crypto, batch)) === hash) return { ...posting, batch };
  }
  return undefined;
}
