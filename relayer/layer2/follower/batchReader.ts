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

/** Cached parents: more than the batches of a seven-day challenge window, one every 15 s. */
const KNOWN_PARENTS = 65_536;
/** Bytes of segments cached between finding a batch and executing it. */
const CACHE_BYTES = 64 * 1024 * 1024;

/** Batches on the way back from which on earlier blocks are read ahead. */
const LONG_WAY = 3;

/**
 * Reads batches by the transactions that posted them. Each batch names its parent's block, which leads back from the
 * latest one. Data from endpoints must match the hash that layer 1 stores.
 */
export class BatchReader {
  /** Found batches. The last ones found are executed first, so the oldest are evicted. */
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
   * Returns the batches after the first one that `isKnown` up to the latest, in order. They are found backwards; the
   * data of the earliest ones stays cached until it is read. Rejects if `isKnown` throws.
   */
  async pathTo(
    latest: BatchPlace,
    isKnown: (place: BatchPlace) => boolean,
    signal: AbortSignal,
  ): Promise<{ readonly from: string; readonly places: readonly BatchPlace[] }> {
    const places: BatchPlace[] = [];
    let place = latest;
    while (!isKnown(place)) {
      if (place.number === 0n)
        throw new RangeError(`the rollup at ${this.rollup} does not start with batch ${place.hash}`);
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

  /** Adds the segments from a batch's blobs. The batch contains their hashes, so any endpoint may provide them. */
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

  /** Checks a blob by its proof. The commitment is computed only if the endpoint gave none. */
  private async hasHash(served: ServedBlob, hash: string): Promise<boolean> {
    const { prover } = this.deps;
    if (served.commitment === undefined) return versionedHash(await prover.commit(served.blob)) === hash;
    return versionedHash(served.commitment) === hash && prover.verify(served);
  }
}

/** Bytes of a posting's segments; at least one, as the cache requires. */
function sizeOf({ segments }: Posting): number {
  return segments.reduce((sum, { body }) => sum + body.length, 0) || 1;
}
