import { ZeroAddress } from "ethers";
import type { StateReader, VerifiedBlock } from "../base/ports";
import { ContractView } from "./contractView";
import { ROLLUP } from "../../protocol/abi/rollup";
import { type QueuedEntry, type RollupHead } from "./rollupCalls";

/** State of a rollup's contract at the end of a final block. */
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
}

/** Reads a rollup's contract at final blocks, without trust in a single endpoint. */
export class RollupView {
  private readonly contract: ContractView;

  constructor(
    readonly address: string,
    reader: StateReader,
  ) {
    this.contract = new ContractView(ROLLUP, address, reader);
  }

  async at(block: VerifiedBlock, signal: AbortSignal): Promise<RollupAt> {
    const head = await this.contract.read<RollupHead>("head", [], block, signal);
    return { block, head, headHash: await this.batchHash(head.number, block, signal) };
  }

  async constants(block: VerifiedBlock, signal: AbortSignal): Promise<RollupConstants> {
    const [separator, challengeSeconds, openSeconds] = await Promise.all([
      this.contract.read<string>("domainSeparator", [], block, signal),
      this.contract.read<bigint>("CHALLENGE_SECONDS", [], block, signal),
      this.contract.read<bigint>("OPEN_SECONDS", [], block, signal),
    ]);
    return { separator, challengeSeconds, openSeconds };
  }

  batchHash(number: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<string> {
    return this.contract.read("batchHashOf", [number], block, signal);
  }

  entry(number: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<QueuedEntry> {
    return this.contract.read("entryOf", [number], block, signal);
  }

  movesHalt(time: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<bigint> {
    return this.contract.read("movesHaltAt", [time], block, signal);
  }

  isCertified(batchHash: string, block: VerifiedBlock, signal: AbortSignal): Promise<boolean> {
    return this.contract.read("isCertified", [batchHash], block, signal);
  }

  isProvenFalse(batchHash: string, block: VerifiedBlock, signal: AbortSignal): Promise<boolean> {
    return this.contract.read("isProvenFalse", [batchHash], block, signal);
  }

  reward(prover: string, block: VerifiedBlock, signal: AbortSignal): Promise<bigint> {
    return this.contract.read("owed", [prover, ZeroAddress], block, signal);
  }
}
