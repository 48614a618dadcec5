import { hexlify } from "ethers";
import { LRUCache } from "lru-cache";
import { batchHash, claimedState } from "../../../protocol/layer2/batch";
import { decodeBlobs } from "../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import type { BlobReader, BodyReader, ChainReader, ServedBlob } from "../../../runtime/ports";
import type { BlobProver } from "../kzg/blobProver";
import { logsOfPostings, type Posting } from "../contract/postings";
import { PostingReader, type BatchPlace } from "./postingReader";
import type { KnownBatch } from "../replica/knownBatch";
import type { PostedBatch } from "../replica/replica";
import { firstBatch } from "../contract/rollupCalls";

/**
 * The capacity of the cache of parent batch locations. It exceeds the number of batches in a seven-day challenge window
 * at one batch every 15 seconds.
 */
const KNOWN_PARENTS = 65_536;
/** The maximum size, in bytes, of the segment data that is cached between finding a batch and executing it. */
const CACHE_BYTES = 64 * 1024 * 1024;

/** The number of batches that a backward search must have passed before it starts prefetching earlier blocks. */
const LONG_WAY = 3;

/**
 * Reads batches from the layer 1 transactions that posted them. Each batch contains its parent's block number, so the
 * reader can walk backward from the latest batch. All data from RPC endpoints is verified against the batch hashes
 * stored on layer 1.
 */
export class BatchReader {
  /**
   * The batches found by the backward search. The last ones found are executed first, so the cache evicts the ones that
   * were found earliest.
   */
  private readonly cached: LRUCache<string, Posting>;
  private readonly postings: PostingReader;
  /** Parents of found batches, so that an interrupted search continues where it stopped. */
  private readonly parents = new LRUCache<string, BatchPlace>({ max: KNOWN_PARENTS });

  constructor(
    private readonly rollup: string,
    private readonly deps: {
      readonly reader: BodyReader & BlobReader & Pick<ChainReader, "logs">;
      readonly crypto: LedgerCrypto;
      readonly prover: Pick<BlobProver, "commit" | "verify">;
    },
    cacheBytes = CACHE_BYTES,
  ) {
    this.cached = new LRUCache({ maxSize: cacheBytes, sizeCalculation: sizeOf });
    this.postings = new PostingReader(rollup, deps);
  }

  /**
   * Walks backward from `latest` until it reaches a batch for which `isKnown` returns true. Returns that batch's hash
   * as `from`, and the locations of all later batches in ascending order. The data of the earliest ones stays cached
   * until it is read. Rejects if `isKnown` throws.
   */
  async pathTo(
    latest: BatchPlace,
    isKnown: (place: BatchPlace) => boolean,
    signal: AbortSignal,
  ): Promise<{ readonly from: string; readonly places: readonly BatchPlace[] }> {
    const places: BatchPlace[] = [];
    let place = latest;
    while (!isKnown(place)) {
      if (place.number === 0n) {
        throw new RangeError(
          `the rollup at ${this.rollup} has the initial batch ${place.hash}, which this node does not know. Check ` +
            "that the configured rollup address and the saved state belong to the same deployment",
        );
      }
      places.push(place);
      const known = this.parents.get(place.hash);
      if (known === undefined && places.length >= LONG_WAY) await this.postings.readAhead(place.blockNumber, signal);
      place = known ?? (await this.parentOf(place, signal));
    }
    return { from: place.hash, places: places.reverse() };
  }

  private async parentOf(place: BatchPlace, signal: AbortSignal): Promise<BatchPlace> {
    const posting = await this.postings.find(place, signal);
    this.cached.set(place.hash, posting);
    const { number, parent } = posting.batch;
    const before = { number: number - 1n, hash: hexlify(parent), blockNumber: posting.parentBlock };
    this.parents.set(place.hash, before);
    return before;
  }

  /** Returns a batch with its data. */
  async read(place: BatchPlace, signal: AbortSignal): Promise<PostedBatch> {
    const { hash } = place;
    const cached = this.cached.get(hash);
    this.cached.delete(hash);
    const { batch, segments, blobs } = cached ?? (await this.postings.find(place, signal));
    return blobs === undefined ? { batch, hash, segments } : this.fromBlobs({ batch, hash }, blobs, signal);
  }

  /** Returns the rollup's initial batch, from the block of its deployment. */
  async first(place: BatchPlace, signal: AbortSignal): Promise<PostedBatch> {
    return this.deps.reader.fromBody(
      place.blockNumber,
      (body) => {
        const batch = firstBatch(body);
        const hash = hexlify(batchHash(this.deps.crypto, batch));
        return hash === place.hash ? { batch, hash, segments: [] } : undefined;
      },
      signal,
      logsOfPostings(this.rollup),
    );
  }

  /**
   * Fetches a batch's blobs and decodes its segments. The batch commits to the blobs' versioned hashes, so the blobs
   * can come from any RPC endpoint.
   */
  private async fromBlobs(
    { batch, hash }: KnownBatch,
    { transaction, hashes }: NonNullable<Posting["blobs"]>,
    signal: AbortSignal,
  ): Promise<PostedBatch> {
    const { reader, crypto } = this.deps;
    const blobs = await reader.fromBlobs(
      transaction,
      async (served) => ((await this.haveHashes(served, hashes)) ? served.map(({ blob }) => blob) : undefined),
      signal,
    );
    return { batch, hash, segments: decodeBlobs(blobs, batch.segments, claimedState(crypto, batch)), blobs };
  }

  private async haveHashes(served: readonly ServedBlob[], hashes: readonly string[]): Promise<boolean> {
    if (served.length !== hashes.length) return false;
    const matches = await Promise.all(served.map((each, i) => this.hasHash(each, hashes[i] as string)));
    return matches.every(Boolean);
  }

  /**
   * Returns true if a blob matches a versioned hash. It verifies the KZG proof that the RPC endpoint supplied, and
   * computes the commitment itself only if the endpoint supplied none.
   */
  private async hasHash(served: ServedBlob, hash: string): Promise<boolean> {
    const { prover } = this.deps;
    if (served.commitment === undefined) return versionedHash(await prover.commit(served.blob)) === hash;
    return versionedHash(served.commitment) === hash && prover.verify(served);
  }
}

/** Returns the size of a posting's segments in bytes. The minimum is 1, because the cache requires positive sizes. */
function sizeOf({ segments }: Posting): number {
  return segments.reduce((sum, { body }) => sum + body.length, 0) || 1;
}
