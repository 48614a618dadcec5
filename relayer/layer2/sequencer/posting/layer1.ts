import { getBytes, hexlify } from "ethers";
import type { Args, FunctionName, Returned } from "../../../../protocol/contractAbi";
import { same } from "../../../../protocol/layer2/transition/authority";
import {
  DATA_MODE,
  batchHash,
  calldataCommitment,
  claimedState,
  type Batch,
  type DataMode,
} from "../../../../protocol/layer2/batch";
import { blobsCommitment } from "../../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import { versionedHash } from "../../../../protocol/layer2/batches/versionedHash";
import { RelayerError, retriableError } from "../../../../runtime/errors";
import type { BodyReader, ChainReader, Clock, StateReader, VerifiedBlock } from "../../../../runtime/ports";
import type { QueueReader } from "../../follower/queueReader";
import { ROLLUP, type RollupAbi } from "../../../../protocol/abi/rollup";
import { logsOfPostings, postingOf, postingsIn } from "../../contract/postings";
import type { RollupAt, RollupView } from "../../contract/rollupView";
import { certainSeconds } from "../batches/nextHeader";
import type { SealedBatch } from "../execution/engine";
import { fitsIn } from "../batches/batchLimits";
import type {
  ChainHead,
  PostingChain,
  PostingOutcome,
  QueueSource,
  QueueView,
  SettledHead,
  SettledWork,
} from "../sequencerPorts";
import type { Poster } from "./poster";
import type { Sidecars } from "./sidecars";
import type { Halt } from "../../../../protocol/layer2/transition/gameClock";
import type { RateLimitState } from "../../../../protocol/layer2/batches/batchRateLimiter";

export interface Layer1Deps {
  readonly rollup: string;
  readonly crypto: LedgerCrypto;
  readonly reader: ChainReader & StateReader & BodyReader;
  readonly view: RollupView;
  readonly queue: Pick<QueueReader, "sync" | "entries">;
  readonly poster: Poster;
  readonly sidecars: Sidecars;
  readonly clock: Pick<Clock, "now">;
}

/**
 * The sequencer's client for reading from and posting to the rollup contract on L1. Data that affects execution is read
 * only at finalized blocks.
 */
export class Layer1 implements QueueSource, PostingChain {
  private seen: RollupAt | undefined;
  /**
   * Cache of the L1 queue entries read last. Every poll requests the same entries until a batch consumes them, and
   * finalized entries never change.
   */
  private read: { readonly from: bigint; readonly to: bigint; readonly entries: QueueView["entries"] } | undefined;
  private clocks: { readonly at: string; readonly work: RateLimitState } | undefined;
  /** The parent hash and data mode (calldata or blobs) of each batch that this process has posted. */
  private readonly sent = new WeakMap<SealedBatch, Pick<Batch, "parent" | "mode">>();

  constructor(private readonly deps: Layer1Deps) {}

  get poster(): Uint8Array {
    return getBytes(this.deps.poster.address);
  }

  async queue(from: bigint, limit: number, signal: AbortSignal): Promise<QueueView> {
    const { block, head } = await this.final(signal);
    const knownUntil = block.timestamp;
    const max = from + BigInt(limit);
    const to = head.queueLength < max ? head.queueLength : max;
    if (to <= from) return { entries: [], knownUntil };
    if (this.read?.from !== from || this.read.to !== to) {
      await this.deps.queue.sync(block, signal);
      this.read = { from, to, entries: await this.deps.queue.entries(from, to, block, signal) };
    }
    return { entries: this.read.entries, knownUntil };
  }

  async movesHaltAt(time: bigint, signal: AbortSignal): Promise<Halt> {
    const { block } = await this.final(signal);
    return this.deps.view.movesHalt(time, block, signal);
  }

  async head(signal: AbortSignal): Promise<ChainHead> {
    // The finalized block is read first, so that a batch that is posted between the two reads is no contradiction.
    const { block, head: settled, headHash } = await this.final(signal);
    const head = await this.call("head", [], signal);
    const hash = await this.batchHashOf(head.number, signal);
    const known = settled.number === head.number ? headHash === hexlify(hash) : settled.number < head.number;
    // A mismatch means that a batch in a finalized block was just rolled back. A later finalized block will show this.
    if (!known) {
      throw retriableError(`an endpoint's batch ${head.number} contradicts the quorum's batch ${settled.number}`);
    }
    const { number, time, postedAt, blockNumber, frozen } = head;
    return {
      number,
      hash,
      time,
      postedAt,
      blockNumber,
      frozen,
      now: this.nowAfter(block),
    };
  }

  async settled(signal: AbortSignal): Promise<SettledHead> {
    const { head, headHash } = await this.final(signal);
    const { number, postedAt, blockNumber, frozen } = head;
    return { number, hash: getBytes(headHash), postedAt, blockNumber, frozen };
  }

  async work(signal: AbortSignal): Promise<SettledWork> {
    const { block, head } = await this.final(signal);
    const work = this.clocks?.at === block.hash ? this.clocks.work : await this.deps.view.rateLimitState(block, signal);
    this.clocks = { at: block.hash, work };
    return { number: head.number, work, now: this.nowAfter(block) };
  }

  async isPosted(sealed: SealedBatch, head: SettledHead, signal: AbortSignal): Promise<boolean> {
    if (await this.isPostedAsSent(sealed, head)) return true;
    const { crypto, reader, rollup } = this.deps;
    const found = reader.fromBody(
      head.blockNumber,
      // Returns undefined if the RPC endpoint served a different block, so that the next endpoint is tried.
      (body) => postingOf(crypto, postingsIn(crypto, rollup, body), { number: head.number, hash: hexlify(head.hash) }),
      signal,
      logsOfPostings(rollup),
    );
    const { batch } = await found.catch(async (error: unknown) => {
      if (!(error instanceof RelayerError) || error.code !== "DATA_UNAVAILABLE") throw error;
      const { block } = await this.final(signal);
      if (head.blockNumber <= block.number) throw error;
      throw retriableError(
        `block ${head.blockNumber} was removed by a reorg while batch ${head.number} was being read`,
      );
    });
    const { header, state, segments } = sealed;
    if (batch.number !== header.number || batch.time !== header.time || batch.queueTime !== header.queueTime) {
      return false;
    }
    if (batch.segments !== segments.length || !same(claimedState(crypto, batch), state.hash)) return false;
    if (batch.mode === DATA_MODE.Blobs && !fitsIn("blobs", segments)) return false;
    return same(batch.data, await this.dataOf(sealed, batch.mode));
  }

  async isProvenInvalid(hash: Uint8Array, signal: AbortSignal): Promise<boolean> {
    if (!(await this.call("isProvenInvalid", [hexlify(hash)], signal))) return false;
    const { block } = await this.final(signal);
    if (await this.deps.view.isProvenInvalid(hexlify(hash), block, signal)) return true;
    throw retriableError("an endpoint reports a batch of this sequencer as proven invalid, which is not final yet");
  }

  prepare(sealed: SealedBatch): void {
    this.deps.poster.prepare(sealed);
  }

  async post(sealed: SealedBatch, parent: ChainHead, signal: AbortSignal): Promise<PostingOutcome> {
    const outcome = await this.deps.poster.post(sealed, parent, signal);
    if (outcome.kind === "posted") {
      this.sent.set(sealed, { parent: parent.hash, mode: outcome.blobs > 0 ? DATA_MODE.Blobs : DATA_MODE.Calldata });
    }
    return outcome;
  }

  /**
   * Checks whether the head on L1 is a batch that this process posted, by recomputing the batch hash. This lets the
   * next batch be posted without first fetching transaction data from L1.
   */
  private async isPostedAsSent(sealed: SealedBatch, { hash, postedAt, blockNumber }: SettledHead): Promise<boolean> {
    const sent = this.sent.get(sealed);
    if (sent === undefined) return false;
    const { crypto } = this.deps;
    const { header, state, segments } = sealed;
    const { number, time, queueTime } = header;
    const place = { number, postedAt, blockNumber, poster: this.poster };
    const content = { state, time, queueTime, segments: segments.length, data: await this.dataOf(sealed, sent.mode) };
    return same(hash, batchHash(crypto, { ...sent, ...place, ...content }));
  }

  /** Returns the commitment to a batch's segments. */
  private async dataOf(sealed: SealedBatch, mode: DataMode): Promise<Uint8Array> {
    const { crypto, sidecars } = this.deps;
    if (mode === DATA_MODE.Calldata) return calldataCommitment(crypto, sealed.segments);
    const hashes = (await sidecars.of(sealed)).map(({ commitment }) => getBytes(versionedHash(commitment)));
    return blobsCommitment(crypto, hashes);
  }

  private nowAfter({ timestamp }: VerifiedBlock): bigint {
    const local = certainSeconds(this.deps.clock.now());
    return timestamp > local ? timestamp : local;
  }

  private batchHashOf(number: bigint, signal: AbortSignal): Promise<Uint8Array> {
    return this.call("batchHashOf", [number], signal).then((hash) => getBytes(hash));
  }

  private async call<Name extends FunctionName<RollupAbi>>(
    name: Name,
    args: Args<RollupAbi, Name>,
    signal: AbortSignal,
  ): Promise<Returned<RollupAbi, Name>> {
    const response = await this.deps.reader.call(this.deps.rollup, ROLLUP.encodeFunctionData(name, args), signal);
    return decodeCallResult(ROLLUP, name, response);
  }

  /** Contract state at the latest final block. */
  private async final(signal: AbortSignal): Promise<RollupAt> {
    const block: VerifiedBlock = await this.deps.reader.finalized(signal);
    if (this.seen?.block.hash !== block.hash) this.seen = await this.deps.view.at(block, signal);
    return this.seen;
  }
}
