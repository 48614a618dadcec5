import { ZeroHash } from "ethers";
import {
  HeadReader,
  type HeadSource,
  type PollingOptions,
  type ProvenStorage,
} from "../../../../runtime/chain/facts/headReader";
import type { WatchedFact } from "../../../../runtime/chain/facts/watchedFact";
import type { ChainLog, VerifiedBlock } from "../../../../runtime/ports";
import { ManualClock } from "../../../support/manualClock";

export const POLL_MS = 450;
export const GATEWAY = `0x${"c0".repeat(20)}`;
export const ROLLUP = `0x${"c1".repeat(20)}`;
export const SENT = `0x${"01".repeat(32)}`;
export const ROTATED = `0x${"02".repeat(32)}`;
export const LANE_VIEW = "0x00000001";
export const EPOCH_VIEW = "0x00000002";
export const CONSTANT_VIEW = "0x00000004";

export const FACTS: readonly WatchedFact[] = [
  { name: "lane headers", addresses: [GATEWAY], events: [SENT], needsFinality: true },
  { name: "lanes", addresses: [GATEWAY], views: [LANE_VIEW], needsFinality: false },
  { name: "epoch", addresses: [GATEWAY], events: [ROTATED], views: [EPOCH_VIEW], slot: ZeroHash, needsFinality: true },
  { name: "constants", addresses: [GATEWAY], events: [], views: [CONSTANT_VIEW], needsFinality: false },
  { name: "rollup", addresses: [ROLLUP], needsFinality: true },
];

/** A model of a chain on a simulated clock. Every event changes its contract's storage. */
export class WatchedChain implements HeadSource {
  readonly clock = new ManualClock();
  isVoted = true;
  blockMs = POLL_MS;
  /** Blocks between the latest and the final one. */
  behind = 2;
  failure: Error | undefined;
  /** Replaces the logs with which the endpoint of a turn responds. */
  tamper: (logs: readonly ChainLog[], turn: number) => readonly ChainLog[] = (logs) => logs;
  /** The times of the requests of each kind. */
  readonly reads: number[] = [];
  readonly hints: number[] = [];
  readonly proofs: number[] = [];
  private readonly logs: ChainLog[] = [];

  get latest(): bigint {
    return BigInt(100 + Math.floor(this.clock.monotonic() / this.blockMs));
  }

  get final(): bigint {
    return this.latest - BigInt(this.behind);
  }

  reader(options: Partial<PollingOptions> = {}): HeadReader {
    return new HeadReader(this, { pollMs: POLL_MS, facts: () => FACTS, clock: this.clock, ...options });
  }

  /** Emits an event in the next block, and returns that block's number. */
  emit(address = GATEWAY, topic = SENT): bigint {
    const blockNumber = this.latest + 1n;
    this.logs.push(logAt(blockNumber, address, topic));
    return blockNumber;
  }

  async newest(): Promise<VerifiedBlock> {
    this.reads.push(this.clock.monotonic());
    if (this.failure !== undefined) throw this.failure;
    return { number: this.final, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash, timestamp: 0n };
  }

  async latestLogs(_contracts: readonly string[], from: bigint, turn: number): Promise<readonly ChainLog[]> {
    this.hints.push(this.clock.monotonic());
    const found = this.logs.filter(({ blockNumber }) => blockNumber >= from && blockNumber <= this.latest);
    return this.tamper(found, turn);
  }

  /** Every slot holds the number of rotations. */
  async storage(contract: string, slots: readonly string[], { number }: VerifiedBlock): Promise<ProvenStorage> {
    this.proofs.push(this.clock.monotonic());
    const rotations = this.logs.filter(({ topics, blockNumber }) => topics[0] === ROTATED && blockNumber <= number);
    return { storageRoot: this.rootAt(contract, number), values: slots.map(() => BigInt(rotations.length)) };
  }

  rootAt(contract: string, number: bigint): string {
    return `${this.logs.filter(({ address, blockNumber }) => address === contract && blockNumber <= number).length}`;
  }
}

export function logAt(blockNumber: bigint, address = GATEWAY, topic = SENT): ChainLog {
  return {
    address,
    topics: [topic],
    data: "0x",
    blockNumber,
    blockHash: ZeroHash,
    transactionHash: ZeroHash,
    logIndex: 0,
  };
}
