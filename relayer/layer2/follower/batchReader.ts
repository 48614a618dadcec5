import { hexlify } from "ethers";
import { LRUCache } from "lru-cache";
import { batchHash, claimedState } from "../../../protocol/layer2/batch";
import { decodeBlobs } from "../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import type { BlobReader, BodyReader, ChainReader, ServedBlob } from "../../../runtime/ports";
import type { BlobProver } from "../kzg/blobProver";
import { logsOfPostings, type Posting } from "../contract/postings";
import { BatchTrail } from "./batchTrail";
import { PostingReader, type BatchPlace } from "./postingReader";
import type { KnownBatch } from "../replica/knownBatch";
import type { PostedBatch } from "../replica/replica";
import { firstBatch } from "../contract/rollupCalls";

/**
 * The capacity of the cache of parent batch locations. It exceeds the number of batches in a seven-day challenge window
 * at one batch every 15 seconds.
 */
const KNOWN_PARENTS = 65_536;
/** The maximum size, in bytes, of the batches that are cached between finding and executing them. */
const CACHE_BYTES = 64 * 1024 * 1024;
/** The memory that a batch takes apart from its segments. */
const POSTING_BYTES = 2_048;

/** The number of batches that a backward search must have passed before it starts prefetching earlier blocks. */
const LONG_WAY = 3;
/**
 * The number of batches between two links of the trail. A path has fewer than twice as many, and a restart reads at most
 * three times as many again. That many batches of calldata fit into the cache.
 */
const STRETCH = 256n;

/** Where a backward walk ends, and who watches it. */
export interface Walk {
  /** Returns true for a batch that the caller already has. */
  readonly isKnown: (place: BatchPlace) => boolean;
  /** No batch with a higher number is known. */
  readonly maxKnown: bigint;
  /** Called from time to time during a long walk, with the number of the batch that it has reached. */
  readonly onProgress?: (number: bigint) => void;
}

/** The batches that follow a known one. */
export interface BatchPath {
  /** The hash of the known batch. */
  readonly from: string;
  /** In ascending order. */
  readonly places: readonly BatchPlace[];
  /** True if more batches follow. Execute these, and then ask again. */
  readonly isPartial: boolean;
}

/**
 * Reads batches from the layer 1 transactions that posted them. Each batch contains its parent's block number, so the
 * reader can walk backward from the latest batch. All data from RPC endpoints is verified against the batch hashes
 * stored on layer 1.
 */
export class BatchReader {
  /** The number of batches that walks have read, except new ones. It shows whether a failed walk has made progress. */
  walked = 0;
  /**
   * The batches found by the backward search. The last ones found are executed first, so the cache evicts the ones that
   * were found earliest.
   */
  private readonly cached: LRUCache<string, Posting>;
  private readonly postings: PostingReader;
  /** Parents of found batches, so that an interrupted search continues where it stopped. */
  private readonly parents = new LRUCache<string, BatchPlace>({ max: KNOWN_PARENTS });
  private readonly trail: BatchTrail;
  /** The batch at which the last walk began. */
  private lastStart: bigint | undefined;

  constructor(
    private readonly rollup: string,
    private readonly deps: {
      readonly reader: BodyReader & BlobReader & Pick<ChainReader, "logs">;
      readonly crypto: LedgerCrypto;
      readonly prover: Pick<BlobProver, "commit" | "verify">;
      /** Where a long walk keeps its progress across restarts. */
      readonly directory?: string | undefined;
    },
    cacheBytes = CACHE_BYTES,
  ) {
    this.cached = new LRUCache({ maxSize: cacheBytes, sizeCalculation: sizeOf });
    this.postings = new PostingReader(rollup, deps);
    this.trail = new BatchTrail(deps.directory);
  }

  /**
   * Walks backward from `latest` to a known batch, and returns the batches after it. Of a long history, it returns only
   * the oldest ones, and skips the rest in later calls. Their data stays cached until it is read. Rejects if `isKnown`
   * throws.
   */
  async pathTo(latest: BatchPlace, { isKnown, maxKnown, onProgress }: Walk, signal: AbortSignal): Promise<BatchPath> {
    let places: BatchPlace[] = [];
    let place = latest;
    const newestOld = this.lastStart ?? latest.number;
    this.lastStart = latest.number;
    while (place.number > maxKnown || !isKnown(place)) {
      if (place.number === 0n) {
        throw new RangeError(
          `the rollup at ${this.rollup} has the initial batch ${place.hash}, which this node does not know. Check ` +
            "that the configured rollup address and the saved state belong to the same deployment",
        );
      }
      const descendant = place.number % STRETCH === 0n ? places.at(-Number(STRETCH)) : undefined;
      if (descendant !== undefined) {
        this.trail.add(descendant, place);
        onProgress?.(place.number);
        places = [];
      }
      const ancestor = this.trail.ancestorOf(place);
      if (ancestor !== undefined && ancestor.number > maxKnown) {
        place = ancestor;
        places = [];
        continue;
      }
      places.push(place);
      const known = this.parents.get(place.hash);
      if (known === undefined && places.length >= LONG_WAY) await this.postings.readAhead(place.blockNumber, signal);
      place = known ?? (await this.parentOf(place, signal));
      if (known === undefined && place.number < newestOld) this.walked += 1;
    }
    const isPartial = (places[0] ?? place) !== latest;
    if (!isPartial) this.trail.clear();
    return { from: place.hash, places: places.reverse(), isPartial };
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

/** Returns the memory that a posting takes, in bytes. */
function sizeOf({ segments }: Posting): number {
  return segments.reduce((sum, { body }) => sum + body.length, POSTING_BYTES);
}
