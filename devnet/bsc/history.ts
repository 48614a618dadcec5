import { toQuantity } from "ethers";
import type { NodeClient } from "./nodeClient";
import { RpcFailure } from "./rpcFailure";
import type { VotedChain } from "./votedChain";

/** Index of the block parameter, by method that reads a state. */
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

/** Refuses a state of more than `retained` blocks ago, as nodes without an archive do. */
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

/** Refuses logs of future blocks. */
export async function checkLogRange(chain: VotedChain, filter: unknown): Promise<void> {
  const { fromBlock, toBlock } = (filter ?? {}) as { readonly fromBlock?: unknown; readonly toBlock?: unknown };
  const [from = 0, to = from] = [fromBlock, toBlock].map((block) => blockNumberOf(chain, block));
  const last = Math.max(from, to);
  if (from <= to && (last <= chain.head.number || last <= (await chain.follow()).number)) return;
  throw new RpcFailure("invalid block range params");
}

/** Returns a block's number; undefined for a tag other than `earliest`, and for an unknown block. */
function blockNumberOf(chain: VotedChain, block: unknown): number | undefined {
  if (block === "earliest") return 0;
  if (typeof block === "string") return block.startsWith("0x") ? Number(block) : undefined;
  const { blockNumber, blockHash } = (block ?? {}) as { readonly blockNumber?: string; readonly blockHash?: string };
  if (blockHash === undefined) return blockNumber === undefined ? undefined : Number(blockNumber);
  return chain.known(chain.nodeHash(blockHash) ?? "")?.number;
}
