import type { RpcHeader } from "../../protocol/proofs/blockHeader";
import type { NodeClient, Question } from "./nodeClient";
import { voteOn, type EpochRules, type VotedBlock } from "./votedBlock";

/** The number of headers to fetch per request while catching up. Converting each one costs a BLS signature. */
const HEADERS_AT_ONCE = 50;

/** Maps a development node's blocks to BSC-style blocks with validator votes in their headers, and back. */
export class VotedChain {
  private readonly byNodeHash = new Map<string, VotedBlock>();
  private readonly nodeHashes = new Map<string, string>();
  private latest: VotedBlock | undefined;
  private polledAt = 0;
  private queue: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly node: NodeClient,
    private readonly rules: EpochRules,
  ) {}

  static async of(node: NodeClient, rules: EpochRules): Promise<VotedChain> {
    const chain = new VotedChain(node, rules);
    await chain.follow();
    return chain;
  }

  /** The latest block at the last poll of the node. */
  get head(): VotedBlock {
    return this.latest as VotedBlock;
  }

  /** The number of milliseconds since the last poll of the node began. */
  get sincePollMs(): number {
    return performance.now() - this.polledAt;
  }

  /** Polls the node for its latest block. */
  async follow(): Promise<VotedBlock> {
    this.polledAt = performance.now();
    const head = await this.show(await this.node.ask<RpcHeader>("eth_getBlockByNumber", ["latest", false]));
    this.latest = head;
    return head;
  }

  /** Returns the hash that the node uses for a block, given the BSC-style hash that clients see. */
  nodeHash(shown: string): string | undefined {
    return this.nodeHashes.get(shown);
  }

  /** Returns the BSC-style block for one of the node's block hashes, if that block has already been converted. */
  known(nodeHash: string): VotedBlock | undefined {
    return this.byNodeHash.get(nodeHash);
  }

  /**
   * Returns the BSC-style block for one of the node's block hashes, converting it if necessary. Returns undefined if
   * the node does not have the block.
   */
  async find(nodeHash: string): Promise<VotedBlock | undefined> {
    const known = this.known(nodeHash);
    if (known !== undefined) return known;
    const header = await this.node.ask<RpcHeader | null>("eth_getBlockByHash", [nodeHash, false]);
    return header === null ? undefined : this.show(header);
  }

  /**
   * Converts one of the node's headers into a BSC-style block. Conversions run one at a time, because each block's hash
   * depends on its parent's.
   */
  show(header: RpcHeader): Promise<VotedBlock> {
    const known = this.known(String(header.hash));
    if (known !== undefined) return Promise.resolve(known);
    const shown = this.queue.then(() => this.extendTo(header));
    this.queue = shown.catch(() => undefined);
    return shown;
  }

  private async extendTo(header: RpcHeader): Promise<VotedBlock> {
    await this.catchUp(Number(header.number));
    // Missing parents belong to another branch after a reorg.
    const missing = [header];
    for (let lowest = header; !this.continues(lowest);) {
      const parent = await this.node.ask<RpcHeader | null>("eth_getBlockByHash", [lowest.parentHash, false]);
      if (parent === null) {
        throw new Error(
          `the local node did not return block ${lowest.parentHash}, the parent of block ${Number(lowest.number)}`,
        );
      }
      lowest = parent;
      missing.push(parent);
    }
    return missing
      .reverse()
      .map((next) => this.add(next))
      .at(-1) as VotedBlock;
  }

  /** Fetches and converts the headers before block `end` in batches, for as long as they extend the known chain. */
  private async catchUp(end: number): Promise<void> {
    for (let from = this.latest === undefined ? 0 : this.latest.number + 1; from < end; from += HEADERS_AT_ONCE) {
      const numbers = Array.from({ length: Math.min(HEADERS_AT_ONCE, end - from) }, (_, index) => from + index);
      const questions = numbers.map((at): Question => ["eth_getBlockByNumber", [`0x${at.toString(16)}`, false]]);
      for (const header of (await this.node.askAll(questions)) as readonly (RpcHeader | null | undefined)[]) {
        if (!header || !this.continues(header)) return;
        this.latest = this.add(header);
      }
    }
  }

  private continues({ number, parentHash }: RpcHeader): boolean {
    return Number(number) === 0 || this.byNodeHash.has(String(parentHash));
  }

  private add(header: RpcHeader): VotedBlock {
    const nodeHash = String(header.hash);
    const known = this.byNodeHash.get(nodeHash);
    if (known !== undefined) return known;
    const block = voteOn(header, this.byNodeHash.get(String(header.parentHash)), this.rules);
    this.byNodeHash.set(nodeHash, block);
    this.nodeHashes.set(block.hash, nodeHash);
    return block;
  }
}
