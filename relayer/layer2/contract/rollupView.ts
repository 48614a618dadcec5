import { ZeroAddress } from "ethers";
import type { StateReader, VerifiedBlock } from "../../../runtime/ports";
import { ContractView } from "./contractView";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { type StoredL1QueueEntry, type RollupHead } from "./rollupCalls";
import type { Halt } from "../../../protocol/layer2/transition/gameClock";
import type { RateLimitState, WorkRates } from "../../../protocol/layer2/batches/batchRateLimiter";

/** The state of the rollup contract at the end of a finalized block. */
export interface RollupAt {
  readonly block: VerifiedBlock;
  readonly head: RollupHead;
  /** Hash of the latest batch, lowercase hex. */
  readonly headHash: string;
}

/** Constants of a rollup's contract. */
export interface RollupConstants {
  readonly separator: string;
  readonly challengeSeconds: bigint;
  readonly openSeconds: bigint;
  readonly rates: WorkRates;
}

/** Reads the rollup contract at finalized blocks, without trusting any single RPC endpoint. */
export class RollupView {
  private readonly contract: ContractView<RollupAbi>;

  constructor(
    readonly address: string,
    reader: StateReader,
  ) {
    this.contract = new ContractView(ROLLUP, address, reader);
  }

  async at(block: VerifiedBlock, signal: AbortSignal): Promise<RollupAt> {
    const head = await this.contract.read("head", [], block, signal);
    return { block, head, headHash: await this.batchHash(head.number, block, signal) };
  }

  async constants(block: VerifiedBlock, signal: AbortSignal): Promise<RollupConstants> {
    const [separator, challengeSeconds, openSeconds, rates] = await Promise.all([
      this.contract.read("domainSeparator", [], block, signal),
      this.contract.read("CHALLENGE_SECONDS", [], block, signal),
      this.contract.read("OPEN_SECONDS", [], block, signal),
      this.contract.read("workRates", [], block, signal),
    ]);
    // Copy to plain objects, because the sequencer reads these for every transaction and ethers' results are slow to
    // access.
    const { batchMicros, blobMicros, segmentMicros, gasPerMicro, leafMillis } = rates;
    return {
      separator,
      challengeSeconds,
      openSeconds,
      rates: { batchMicros, blobMicros, segmentMicros, gasPerMicro, leafMillis },
    };
  }

  async rateLimitState(block: VerifiedBlock, signal: AbortSignal): Promise<RateLimitState> {
    const { work, nextLeaf, busyUntil, grownUntil } = await this.contract.read("rateLimitState", [], block, signal);
    return { work, nextLeaf, busyUntil, grownUntil };
  }

  batchHash(number: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<string> {
    return this.contract.read("batchHashOf", [number], block, signal);
  }

  entry(number: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<StoredL1QueueEntry> {
    return this.contract.read("l1QueueEntryOf", [number], block, signal);
  }

  /**
   * Returns the backlog delay of an L1 queue entry, which is the number of seconds between its being queued and the
   * queue's rate limit reaching it.
   */
  delay(number: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<bigint> {
    return this.contract.read("delayOf", [number], block, signal);
  }

  async movesHalt(time: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<Halt> {
    const { from, to, before } = await this.contract.read("movesHaltAt", [time], block, signal);
    return { from, to, before };
  }

  isCertified(batchHash: string, block: VerifiedBlock, signal: AbortSignal): Promise<boolean> {
    return this.contract.read("isCertified", [batchHash], block, signal);
  }

  isProvenInvalid(batchHash: string, block: VerifiedBlock, signal: AbortSignal): Promise<boolean> {
    return this.contract.read("isProvenInvalid", [batchHash], block, signal);
  }

  reward(prover: string, block: VerifiedBlock, signal: AbortSignal): Promise<bigint> {
    return this.contract.read("owed", [prover, ZeroAddress], block, signal);
  }
}
