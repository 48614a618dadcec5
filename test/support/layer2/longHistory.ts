import { ZeroHash, getBytes, hexlify } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { batchHash } from "../../../protocol/layer2/batch";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import {
  calldataBatch,
  decodePosting,
  firstBatch,
  type PostingCall,
} from "../../../relayer/layer2/contract/rollupCalls";
import type { FollowerEvent } from "../../../relayer/layer2/follower/followerEvents";
import type { KnownBatch } from "../../../relayer/layer2/replica/knownBatch";
import { KzgThreads } from "../../../relayer/layer2/kzg/kzgThreads";
import { ReplicaFile } from "../../../relayer/layer2/replica/replicaFile";
import { RollupRunner, type RollupDeps } from "../../../relayer/layer2/runFollower";
import { Store } from "../../../relayer/store/store";
import { retriableError } from "../../../runtime/errors";
import type { BlockBody } from "../../../runtime/ports";
import { systemClock } from "../../../runtime/systemClock";
import { crypto } from "./ledger";

const ROLLUP_AT = { chainId: 56n, rollup: `0x${"11".repeat(20)}` };
const POSTER = `0x${"22".repeat(20)}`;
const BLOCKS_APART = 33n;
const FIRST = firstBatch({ number: 0n, timestamp: 0n });

/** Stand for a batch's parent, the parent's block and its time. Encoding each call anew would take most of the time. */
const MARKERS = [`0x${"ab".repeat(32)}`, 0xabcdef01n, 0xabcdef02n] as const;
const [parent, parentBlock, time] = MARKERS;
const STATE = { ...FIRST.state, root: hexlify(FIRST.state.root) };
const TEMPLATE = ROLLUP.encodeFunctionData("postBatch", [
  { parent, parentBlock, state: STATE, time, queueTime: 0n },
  "0x0001ff",
]);

const wordOf = (value: string | bigint): string => BigInt(value).toString(16).padStart(64, "0");

/** A simulated layer 1 with any number of batches that change nothing. Its requests can fail at random. */
export class LongHistory {
  requests = 0;
  /** The number of batches that followers have executed, including repetitions. */
  executed = 0;
  /** The number of times that a batch's block was served. */
  served = 0;
  /** The share of the requests that fail. */
  failureRate = 0;
  private readonly hashes: Buffer;

  constructor(
    readonly count: number,
    private seed = 1,
  ) {
    this.hashes = Buffer.alloc(32 * (count + 1));
    this.hashes.set(batchHash(crypto, FIRST));
    for (let number = 1n; number <= count; number++) {
      const where = { number, postedAt: number, blockNumber: number * BLOCKS_APART, poster: POSTER };
      const { hash } = calldataBatch(crypto, decodePosting(this.inputOf(number)) as PostingCall, where) as KnownBatch;
      this.hashes.set(getBytes(hash), 32 * Number(number));
    }
  }

  /**
   * Runs a follower that keeps its state in `directory` until it has executed every batch. If `isKilled` returns true
   * after a request, the follower stops without saving.
   * @returns True if it has executed every batch.
   */
  async follow(
    directory: string,
    isKilled: () => boolean = () => false,
    observe?: (event: FollowerEvent) => void,
  ): Promise<boolean> {
    const ended = new AbortController();
    const options = { directory, rollup: ROLLUP_AT, clock: systemClock, crypto };
    const storage = new ReplicaFile({ ...options, provesFinal: false, cacheBytes: 1_000_000 });
    const store = await Store.open({ sqlite: ":memory:" });
    const answer = async <Value>(value: () => Value): Promise<Value> => {
      ended.signal.throwIfAborted();
      if (isKilled()) {
        Object.assign(runner.node?.replica ?? {}, { save: async () => undefined });
        ended.abort();
      }
      return this.answer(value);
    };
    const runner: RollupRunner = new RollupRunner({
      ...options,
      storage,
      store,
      gateway: POSTER,
      startBlock: 0n,
      pollMs: 1,
      reader: this.readerOf(answer),
      blobProver: new KzgThreads(1),
      peers: () => [],
      beforeBatch: async () => ({ leaves: new Map(), transactions: 0 }),
      emit: (event) => {
        observe?.(event);
        if (event.kind === "batch_applied") this.executed += 1;
        if (event.kind === "followed") ended.abort();
      },
    });
    Object.assign(runner.readers.view, this.viewOf(answer));
    Object.assign(runner.readers.queue, { sync: () => answer(() => undefined) });
    await runner.run(ended.signal);
    const isCurrent = runner.node?.isCurrent === true;
    await storage.close();
    await store.close();
    return isCurrent;
  }

  private answer<Value>(value: () => Value): Value {
    this.requests += 1;
    this.seed = (this.seed * 48_271) % 2_147_483_647;
    if (this.seed / 2_147_483_647 < this.failureRate) throw retriableError("HTTP status 503");
    return value();
  }

  private readerOf(answer: <Value>(value: () => Value) => Promise<Value>): RollupDeps["reader"] {
    const count = BigInt(this.count);
    const block = { number: count * BLOCKS_APART, timestamp: count, hash: ZeroHash, parentHash: ZeroHash };
    const reader: Partial<RollupDeps["reader"]> = {
      finalized: () => answer(() => ({ ...block, stateRoot: ZeroHash })),
      untilFinal: async () => undefined,
      fromBody: <Value>(number: bigint, accept: (body: BlockBody) => Value | undefined) =>
        answer(() => accept(this.bodyOf(number)) as Value),
      logs: ({ from, to }) =>
        answer(() => {
          const first = (from + BLOCKS_APART - 1n) / BLOCKS_APART || 1n;
          const log = { address: "", topics: [], data: "", blockHash: "", transactionHash: "", logIndex: 0 };
          const length = Number(to / BLOCKS_APART - first) + 1;
          const logs = Array.from({ length }, (_, at) => ({
            ...log,
            blockNumber: (first + BigInt(at)) * BLOCKS_APART,
          }));
          return { logs, to };
        }),
    };
    return reader as RollupDeps["reader"];
  }

  private viewOf(answer: <Value>(value: () => Value) => Promise<Value>): object {
    const number = BigInt(this.count);
    const head = { number, blockNumber: number * BLOCKS_APART, queue: 0n, queueLength: 0n, frozen: false };
    return {
      constants: () => answer(() => ({ separator: ZeroHash, challengeSeconds: 100n })),
      at: (block: unknown) => answer(() => ({ block, head, headHash: this.hashOf(number) })),
      batchHash: (wanted: bigint) => answer(() => this.hashOf(wanted)),
      movesHalt: () => answer(() => NO_HALT),
    };
  }

  private bodyOf(block: bigint): BlockBody {
    const number = block / BLOCKS_APART;
    const call = { hash: ZeroHash, from: POSTER, to: ROLLUP_AT.rollup, blobHashes: [] };
    this.served += 1;
    return { number: block, timestamp: number, calls: number === 0n ? [] : [{ ...call, input: this.inputOf(number) }] };
  }

  private inputOf(number: bigint): string {
    const values = [this.hashOf(number - 1n), (number - 1n) * BLOCKS_APART, number];
    return MARKERS.reduce((input, marker, at) => input.replace(wordOf(marker), wordOf(values[at] ?? 0n)), TEMPLATE);
  }

  private hashOf(number: bigint): string {
    return `0x${this.hashes.toString("hex", 32 * Number(number), 32 * Number(number) + 32)}`;
  }
}
