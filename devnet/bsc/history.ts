import { toQuantity } from "ethers";
import type { NodeClient } from "./nodeClient";
import { RpcFailure } from "./rpcFailure";
import type { VotedChain } from "./votedChain";

/** The JSON-RPC methods that read state, each with the index of its block parameter. */
const STATE_AT: ReadonlyMap<string, number> = new Map([
  ["eth_call", 1],
  ["eth_estimateGas", 1],
  ["eth_createAccessList", 1],
  ["eth_getBalance", 1],
  ["eth_getCode", 1],
  ["eth_getTransactionCount", 1],
  ["eth_getStorageAt", 2],
  ["eth_getProof", 2],
]);

/** Throws if a call reads state that is more than `retained` blocks old, as a non-archive node does. */
export async function checkStateAge(
  node: NodeClient,
  chain: VotedChain,
  retained: number,
  method: string,
  params: readonly unknown[],
): Promise<void> {
  const at = STATE_AT.get(method);
  const number = at === undefined ? undefined : blockNumberOf(chain, params[at]);
  if (number === undefined || number >= chain.head.number - retained) return;
  const header = await node.ask<{ readonly stateRoot: string }>("eth_getBlockByNumber", [toQuantity(number), false]);
  throw new RpcFailure(`historical state ${header.stateRoot.slice(2)} is not available`);
}

/** Throws if a log filter's block range is reversed or includes future blocks. */
export async function checkLogRange(chain: VotedChain, filter: unknown): Promise<void> {
  const { fromBlock, toBlock } = (filter ?? {}) as { readonly fromBlock?: unknown; readonly toBlock?: unknown };
  const [from = 0, to = from] = [fromBlock, toBlock].map((block) => blockNumberOf(chain, block));
  const last = Math.max(from, to);
  if (from <= to && (last <= chain.head.number || last <= (await chain.follow()).number)) return;
  throw new RpcFailure("invalid block range params");
}

/**
 * Resolves a block parameter to a block number. Returns undefined for an unknown block, and for any tag other than
 * `earliest`.
 */
function blockNumberOf(chain: VotedChain, block: unknown): number | undefined {
  if (block === "earliest") return 0;
  if (typeof block === "string") return block.startsWith("0x") ? Number(block) : undefined;
  const { blockNumber, blockHash } = (block ?? {}) as { readonly blockNumber?: string; readonly blockHash?: string };
  if (blockHash === undefined) return blockNumber === undefined ? undefined : Number(blockNumber);
  return chain.known(chain.nodeHash(blockHash) ?? "")?.number;
}
