import { toQuantity } from "ethers";
import type { RpcHeader } from "../../protocol/proofs/blockHeader";
import { finalBehind, type VotedBlock } from "./votedBlock";
import type { VotedChain } from "./votedChain";

interface RpcResponse {
  readonly result?: unknown;
}

const HASH_PARAMETER = /"0x[0-9a-fA-F]{64}"/g;
const FINAL_TAG = /"(?:finalized|safe)"/g;
/** Matches requests that may refer to a block by its hash. */
const NAMES_HASH = /"eth_getBlock\w*"|ByBlockHash|"blockHash"/;
const BLOCK_HASH_FIELD = '"blockHash":"';
const HASH_LENGTH = 66;
const BLOCK_METHOD = /^eth_getBlockBy(Hash|Number)$/;

/**
 * Translates between the blocks of a development node and the BSC-style blocks that clients see. It rewrites block
 * hashes and tags in requests, and block hashes and headers in responses.
 */
export class BlockTranslator {
  constructor(private readonly chain: VotedChain) {}

  /** Rewrites the block hashes and finality tags in a request, so that it can be forwarded to the node. */
  async toNode(text: string): Promise<string> {
    const { chain } = this;
    let changed = text;
    if (text.search(FINAL_TAG) >= 0) {
      const final = `"${toQuantity(finalBehind(await chain.follow()))}"`;
      changed = changed.replace(FINAL_TAG, final);
    }
    if (!NAMES_HASH.test(text)) return changed;
    const nodeHash = (quoted: string): string | undefined => chain.nodeHash(quoted.slice(1, -1).toLowerCase());
    // The hash may come from another endpoint, for a block that this one has not seen yet.
    if (text.match(HASH_PARAMETER)?.some((quoted) => nodeHash(quoted) === undefined)) await chain.follow();
    return changed.replace(HASH_PARAMETER, (quoted) => {
      const hash = nodeHash(quoted);
      return hash === undefined ? quoted : `"${hash}"`;
    });
  }

  /** Rewrites the block hashes and headers in the node's response to a request. */
  async fromNode(text: string, { method, params }: { method: string; params?: readonly unknown[] }): Promise<string> {
    const shown = await this.withBlockHashes(text);
    if (BLOCK_METHOD.test(method)) return this.withHeader(shown, params?.[0] === "pending");
    return method === "eth_getFilterChanges" ? this.withFoundBlocks(shown) : shown;
  }

  /**
   * Replaces the `blockHash` fields in a response without parsing it, because a response can contain thousands of logs.
   */
  private async withBlockHashes(text: string): Promise<string> {
    const [start = "", ...pieces] = text.split(BLOCK_HASH_FIELD);
    if (pieces.length === 0) return text;
    const hashes = new Map<string, string>();
    for (const piece of pieces) {
      const hash = piece.slice(0, HASH_LENGTH);
      if (!hashes.has(hash)) hashes.set(hash, (await this.chain.find(hash))?.hash ?? hash);
    }
    return pieces.reduce(
      (changed, piece) =>
        `${changed}${BLOCK_HASH_FIELD}${hashes.get(piece.slice(0, HASH_LENGTH))}${piece.slice(HASH_LENGTH)}`,
      start,
    );
  }

  private async withHeader(text: string, isPending: boolean): Promise<string> {
    const response = JSON.parse(text) as { readonly result?: RpcHeader | null };
    const { result: header } = response;
    if (!header) return text;
    if (isPending) {
      const parent = await this.chain.find(String(header.parentHash));
      const unknown = { hash: null, nonce: null, miner: null };
      return JSON.stringify({ ...response, result: { ...header, ...unknown, parentHash: parent?.hash } });
    }
    return JSON.stringify({ ...response, result: { ...header, ...fieldsOf(await this.chain.show(header)) } });
  }

  /** Replaces the hashes that a block filter returns. Hashes from a pending transaction filter are left unchanged. */
  private async withFoundBlocks(text: string): Promise<string> {
    const response = JSON.parse(text) as RpcResponse;
    if (!Array.isArray(response.result)) return text;
    const result = await Promise.all(
      response.result.map(async (item: unknown) =>
        typeof item === "string" ? ((await this.chain.find(item))?.hash ?? item) : item,
      ),
    );
    return JSON.stringify({ ...response, result });
  }
}

function fieldsOf(block: VotedBlock): Readonly<Record<string, string>> {
  const { hash, parentHash, extraData, mixHash, timestamp, added } = block;
  const milliTimestamp = toQuantity(1_000 * timestamp + Number(mixHash));
  return { hash, parentHash, extraData, mixHash, milliTimestamp, ...added };
}
