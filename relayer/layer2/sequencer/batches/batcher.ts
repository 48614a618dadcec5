import type { RollupAbi } from "../../../../protocol/abi/rollup";
import type { ErrorName } from "../../../../protocol/contractAbi";
import { same } from "../../../../protocol/layer2/transition/authority";
import { RelayerError, retriableError } from "../../../../runtime/errors";
import { hexlify } from "ethers";
import type { SealedBatch } from "../execution/engine";
import type { EmitSequencer } from "../sequencerEvents";
import type { ChainHead, PostingChain } from "../sequencerPorts";
import { STALE_SECONDS } from "./replay";
import type { WorkBudget } from "./workBudget";

/**
 * Thrown when the sealed batches cannot be posted as they are, and must be executed again on a different parent or with
 * a newer timestamp.
 */
export class RebaseNeeded extends Error {
  constructor(readonly reason: string) {
    super(`batches must be executed again: ${reason}`);
    this.name = "RebaseNeeded";
  }
}

/** Contract errors with which layer 1's rate limits delay a batch. */
const RATE_LIMITS: ReadonlySet<string> = new Set<ErrorName<RollupAbi>>([
  "BatchRateLimitExceeded",
  "LeafRateLimitExceeded",
]);
/** Other contract errors after which the same batch can be posted again later. */
const RETRIABLE: ReadonlySet<string> = new Set<ErrorName<RollupAbi>>([
  "NotOnTheLatest",
  "WrongParentBlock",
  "QueueOutOfRange",
]);
/** Contract errors after which the batch must be rebuilt with a new timestamp or a different range of the L1 queue. */
const REBASING: ReadonlySet<string> = new Set<ErrorName<RollupAbi>>([
  "BatchTimeOutOfRange",
  "QueueTimeTooLate",
  "QueueTimeTooEarly",
  "QueueSkipped",
]);

/**
 * Posts sealed batches to layer 1, one at a time. It treats the chain as the source of truth and compares the posted
 * batches with the sealed ones, so neither a crash nor a reorg can make it post a batch twice or skip one.
 */
export class Batcher {
  /** True if the latest step has found that the next batch must wait for layer 1's rate limits. */
  waitsForRateLimit = false;
  /** Sealed batches by number, as far back as a reorg could reach. */
  private readonly sealed = new Map<bigint, SealedBatch>();
  /** Hashes of the posted batches that match the sealed ones. */
  private readonly known = new Map<bigint, Uint8Array>();
  private latest: bigint;
  /** Hash of the latest batch on chain, if the last comparison accepted it. */
  private compared: Uint8Array | undefined;

  /** @param base The number of the batch that the sequencer's state started from. */
  constructor(
    private readonly chain: PostingChain,
    private readonly emit: EmitSequencer,
    base: bigint,
    readonly budget: WorkBudget,
  ) {
    this.latest = base;
  }

  /** Number of sealed batches that are not on chain. */
  get unposted(): number {
    let count = 0;
    for (const number of this.sealed.keys()) if (number > this.latest) count += 1;
    return count;
  }

  /** The sealed batches that are not on chain. */
  get unpostedBatches(): readonly SealedBatch[] {
    return [...this.sealed.values()].filter(({ header }) => header.number > this.latest);
  }

  /** Latest batch that is on chain as it was sealed. */
  get posted(): bigint {
    return this.latest;
  }

  batch(number: bigint): SealedBatch | undefined {
    return this.sealed.get(number);
  }

  add(batch: SealedBatch): void {
    this.sealed.set(batch.header.number, batch);
    this.budget.add(batch);
    if (batch.header.number > this.latest) this.chain.prepare(batch);
  }

  /**
   * Polls the chain and posts the next sealed batch, if there is one. Returns true if the caller should call again
   * immediately.
   */
  async step(signal: AbortSignal): Promise<boolean> {
    this.waitsForRateLimit = false;
    if (await this.isIdle(signal)) {
      await this.forget(signal);
      this.budget.update(await this.chain.work(signal));
      return false;
    }
    this.compared = undefined;
    const head = await this.chain.head(signal);
    if (head.frozen) {
      if (!(await this.chain.settled(signal)).frozen) {
        throw retriableError("an endpoint reports the rollup as frozen, which is not final yet");
      }
      throw new RelayerError("POSTING_REJECTED", "The rollup is frozen, so no more batches can be posted.", {
        alert: true,
      });
    }
    await this.compare(head, signal);
    this.compared = head.hash;
    await this.forget(signal);
    this.budget.update(await this.chain.work(signal));
    const next = this.sealed.get(head.number + 1n);
    if (next === undefined) return false;
    if (next.header.time + STALE_SECONDS < head.now) {
      throw new RebaseNeeded("the next batch's timestamp is too old to be posted");
    }
    // Check the batch rate limit locally, because gas estimation cannot check it for blobs and a revert costs gas.
    this.waitsForRateLimit = this.budget.isEarly(next.header.number);
    if (this.waitsForRateLimit) return false;
    const outcome = await this.chain.post(next, head, signal);
    if (outcome.kind === "posted") {
      const { transactionHash, gasUsed, blobs } = outcome;
      const { transactions } = next;
      this.emit({ kind: "posted", batch: next.header.number, transactionHash, gasUsed, blobs, transactions });
      return true;
    }
    const { error = "unknown", message } = outcome;
    this.emit({ kind: "posting_rejected", batch: next.header.number, error, message });
    this.waitsForRateLimit = RATE_LIMITS.has(error);
    // Retried at the next poll.
    if (this.waitsForRateLimit || RETRIABLE.has(error)) return false;
    // The timestamp is neither too old nor before the parent's, so layer 1's clock is behind ours and will catch up.
    if (error === "BatchTimeOutOfRange" && next.header.time >= head.time) return false;
    if (REBASING.has(error)) throw new RebaseNeeded(error);
    throw new RelayerError("POSTING_REJECTED", `layer 1 rejects the batch: ${error}: ${message}`, {
      alert: true,
      retriable: true,
      context: { batch: next.header.number, error },
    });
  }

  /**
   * Returns true if all sealed batches are posted and the last one is in a finalized block. Later blocks can then be
   * ignored until they are finalized.
   */
  private async isIdle(signal: AbortSignal): Promise<boolean> {
    if (this.compared === undefined || this.unposted > 0) return false;
    const { hash, frozen } = await this.chain.settled(signal);
    return !frozen && same(hash, this.compared) && this.unposted === 0;
  }

  /**
   * Compares the latest batch on chain with the sealed batches. Throws `RebaseNeeded` if a different batch has taken
   * the place of a sealed one.
   */
  private async compare(head: ChainHead, signal: AbortSignal): Promise<void> {
    const before = this.latest;
    if (head.number < this.latest) {
      const gone = [...this.known].filter(([number]) => number > head.number);
      for (const [number, hash] of gone) {
        if (await this.chain.isProvenInvalid(hash, signal)) throw provenInvalid(number, hash);
      }
      for (const [number] of gone) this.known.delete(number);
      this.latest = head.number;
      this.emit({ kind: "rolled_back", from: before, to: head.number });
    }
    const known = this.known.get(head.number);
    if (known !== undefined && same(known, head.hash)) {
      this.latest = head.number;
      return;
    }
    const sealed = this.sealed.get(head.number);
    if (sealed === undefined) {
      // The base batch was verified when the log was opened. Every later batch on chain must have been sealed here.
      if (head.number === this.latest && known === undefined) return;
      if (head.number <= this.latest) throw new RebaseNeeded("final batches were rolled back");
      throw await this.strange(head, signal);
    }
    if (!(await this.chain.isPosted(sealed, head, signal))) throw await this.strange(head, signal);
    this.known.set(head.number, head.hash);
    this.latest = head.number;
  }

  /**
   * Returns the error for an on-chain batch that is not in this sequencer's write-ahead log. The error is
   * `RebaseNeeded` only if a quorum of RPC endpoints shows such a batch in a finalized block. Otherwise it is
   * retriable, because a single endpoint may be malicious, may lag, or may show a block that a reorg later removes.
   */
  private async strange({ number }: ChainHead, signal: AbortSignal): Promise<Error> {
    const settled = await this.chain.settled(signal);
    const own = this.sealed.get(settled.number);
    const isForeign =
      own === undefined ? settled.number > this.latest : !(await this.chain.isPosted(own, settled, signal));
    return isForeign ? new RebaseNeeded(`batch ${settled.number} is not from this log`) : notFinal(number);
  }

  /** Drops sealed batches that are finalized on layer 1, because no reorg can require posting them again. */
  private async forget(signal: AbortSignal): Promise<void> {
    const { number: settled } = await this.chain.settled(signal);
    for (const number of this.sealed.keys()) {
      if (number >= settled || number >= this.latest) continue;
      this.sealed.delete(number);
      this.known.delete(number);
    }
  }
}

/**
 * Creates the retriable error for a batch that is not in this sequencer's write-ahead log and whose layer 1 block is
 * not finalized yet.
 */
export function notFinal(number: bigint): RelayerError {
  return retriableError(`batch ${number} on layer 1 is not from this log, which is not final yet`);
}

function provenInvalid(number: bigint, hash: Uint8Array): RelayerError {
  return new RelayerError(
    "POSTING_REJECTED",
    `This sequencer's batch ${number} was proven invalid, and the sequencer bond is lost. The sequencer and ` +
      `the layer 1 contracts executed the batch differently.`,
    { alert: true, context: { number, hash: hexlify(hash) } },
  );
}
