import { getBytes } from "ethers";
import { LRUCache } from "lru-cache";
import type { PostedSegment } from "../../../../protocol/layer2/batch";
import { rootOf } from "../../../../protocol/layer2/ledger/tree";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { RateLimit } from "../../../../runtime/http/rateLimit";
import type { ChainArchive, LeafProof } from "./batchRoutes";
import type { KnownBatch } from "../../replica/knownBatch";
import type { RollupRunner } from "../../runFollower";
import type { RollupView } from "../../contract/rollupView";
import type { Progress } from "../execution/receipts";

/** Batches whose segments are cached, each smaller than a megabyte. */
const CACHE_SIZE = 16;
/**
 * The rate and burst limits for reading past batches from layer 1 on behalf of clients. Each read fetches a block from
 * an RPC endpoint. For a batch in blobs, it also takes up to four seconds in the threads that are needed for posting
 * and following batches.
 */
const READS_PER_SECOND = 0.1;
const READS_AT_ONCE = 4;

/** Batches checked for a certificate per poll. */
const CHECKED_AT_ONCE = 4;
/** Only this many of the newest batches are checked for a certificate, because older ones rarely get one. */
const CERTIFIED_WITHIN = 64;

/** Serves Merkle proofs and posted batches from the follower node's replica. */
export class ReplicaArchive implements ChainArchive {
  /** Number of batches checked so far, counted from the newest one. */
  private checked = 0;
  private readonly read = new LRUCache<string, Promise<readonly PostedSegment[]>>({ max: CACHE_SIZE });
  private readonly rate: RateLimit;

  constructor(
    private readonly runner: Pick<RollupRunner, "node" | "batches">,
    private readonly crypto: LedgerCrypto,
    private readonly view: Pick<RollupView, "isCertified">,
    clock: Pick<Clock, "monotonic">,
  ) {
    this.rate = new RateLimit(READS_PER_SECOND, READS_AT_ONCE, clock);
  }

  /** Updates `progress` with the numbers of the latest final and certified batches on layer 1. */
  async report(progress: Progress, signal: AbortSignal): Promise<void> {
    const { node } = this.runner;
    if (node?.at === undefined) return;
    const { replica, at } = node;
    const latest = replica.at.batch.number;
    progress.final = replica.final.batch.number;
    if (progress.certified > latest) progress.certified = latest;
    const open = replica.newest(CERTIFIED_WITHIN).filter(({ batch }) => batch.number > progress.certified);
    if (this.checked >= open.length) this.checked = 0;
    const end = open.length - this.checked;
    this.checked += CHECKED_AT_ONCE;
    for (const { batch, hash } of open.slice(Math.max(0, end - CHECKED_AT_ONCE), end)) {
      if (await this.view.isCertified(hash, at.block, signal)) progress.certified = batch.number;
    }
  }

  async prove(leaf: number, at: "posted" | "final"): Promise<LeafProof | undefined> {
    const proven = this.runner.node?.replica.prove(leaf, at === "posted" ? "latest" : "final");
    if (proven === undefined) return undefined;
    const { batch, hash, index, leaf: bytes, siblings } = proven;
    const root = rootOf(this.crypto.keccak256, [index], [this.crypto.keccak256(bytes)], siblings);
    if (root !== undefined && Buffer.compare(root, batch.state.root) === 0) {
      return { batch, hash: getBytes(hash), index, leaf: bytes, siblings };
    }
    // The proof does not match the root, because the node is in the middle of executing a batch.
    throw new HttpError(503, "BUSY", "A batch is being executed. Try again in a second.");
  }

  batch(number: bigint): KnownBatch | undefined {
    return number === 0n ? undefined : this.runner.node?.replica.batch(number);
  }

  async segments(number: bigint, signal: AbortSignal): Promise<readonly PostedSegment[] | undefined> {
    const { batches } = this.runner;
    const known = this.batch(number);
    if (known === undefined || batches === undefined) return undefined;
    const { batch, hash } = known;
    const before = this.read.get(hash);
    if (before !== undefined) return before;
    if (!this.rate.allows("everybody")) {
      throw new HttpError(
        429,
        "RATE_LIMITED",
        "Requests for past batches are rate limited. Try again in ten seconds, or read the batch from layer 1.",
      );
    }
    const reading = batches
      .read({ number, hash, blockNumber: batch.blockNumber }, signal)
      .then((each) => each.segments);
    reading.catch(() => this.read.delete(hash));
    this.read.set(hash, reading);
    return reading;
  }
}
