import type { LocalNode } from "../../../devnet/nodes/nodes";
import { generator } from "../random";
import { listenForRpc, type Listening, type RpcCall } from "./loopback";

/** Index of the block parameter, by method that reads a state. */
const BLOCK_AT: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getStorageAt: 2,
};

/** Starts a load balancer in front of two nodes, of which the second is `blocks` behind. */
export async function startBalancedNodes(node: LocalNode, blocks: number): Promise<Listening> {
  const either = generator(blocks);
  const response = async ({ method, params }: RpcCall): Promise<unknown> => {
    const newest = Number(await node.rpc<string>("eth_blockNumber"));
    const head = Math.max(0, newest - either(2) * blocks);
    const hex = `0x${head.toString(16)}`;
    if (method === "eth_blockNumber") return hex;
    const at = BLOCK_AT[method];
    if (at !== undefined) {
      const block = params[at] ?? "latest";
      if (typeof block === "string" && !block.startsWith("0x")) return node.rpc(method, [...params.slice(0, at), hex]);
      if (Number(block) > head) throw new Error("header not found");
    }
    const found = await node.rpc<{ readonly blockNumber?: string } | null>(method, params);
    const isAhead = method === "eth_getTransactionReceipt" && Number(found?.blockNumber) > head;
    return isAhead ? null : found;
  };
  return listenForRpc(response);
}
