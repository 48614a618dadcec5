import { Transaction, toQuantity } from "ethers";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import type { LocalNode } from "../../../devnet/nodes/nodes";
import type { InProcessNode } from "./inProcessNode";
import { listenForRpc, type RpcCall } from "./loopback";

// Hardhat's node differs from a public one in a few ways. These helpers make up for that where a test depends on it.

type AnyNode = LocalNode | InProcessNode;
type Forward = (method: string, params?: readonly unknown[]) => Promise<unknown>;

/** Mines blocks one by one. `hardhat_mine` is faster, but most of its blocks have no valid parent hash. */
export async function mineBlocks(node: Pick<LocalNode, "rpc">, count: number): Promise<void> {
  for (let mined = 0; mined < count; mined++) await node.rpc("evm_mine");
}

/** Puts a proxy in front of a node. Stopping the result stops both. */
async function behindProxy<Node extends AnyNode>(
  node: Node,
  respond: (call: RpcCall, forward: Forward) => Promise<unknown>,
): Promise<Node> {
  const client = "client" in node ? node.client : new NodeClient(node.url);
  const forward: Forward = async (method, params = []) => {
    const response = await client.post(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }));
    const { result, error } = JSON.parse(response) as { readonly result?: unknown; readonly error?: object };
    return error === undefined ? result : Promise.reject(error);
  };
  const proxy = await listenForRpc((call) => respond(call, forward));
  return {
    ...node,
    ...proxy,
    port: Number(new URL(proxy.url).port),
    rpc: (method: string, params: readonly unknown[] = []) => proxy.client.ask(method, params),
    async stop() {
      await proxy.stop();
      client.close();
      await node.stop();
    },
  };
}

/** Makes the `finalized` block trail `latest` by two blocks. On Hardhat's node, they are the same block. */
export function withTrailingFinality<Node extends AnyNode>(node: Node): Promise<Node> {
  return behindProxy(node, async ({ method, params = [] }, forward) => {
    if (!params.includes("finalized")) return forward(method, params);
    const finalized = toQuantity(Math.max(Number(await forward("eth_blockNumber")) - 2, 0));
    return forward(
      method,
      params.map((param) => (param === "finalized" ? finalized : param)),
    );
  });
}

/**
 * Makes a node queue transactions whose nonce is too high. Hardhat's node rejects them while it mines automatically, so
 * the proxy turns automatic mining off and mines a block itself whenever a new transaction is ready for one.
 */
export async function withTransactionQueue<Node extends AnyNode>(node: Node): Promise<Node> {
  await node.rpc("evm_setAutomine", [false]);
  let automine = true;
  return behindProxy(node, async ({ method, params }, forward) => {
    if (method === "evm_setAutomine") automine = params[0] === true;
    const result = method === "evm_setAutomine" || (await forward(method, params));
    if (automine && (method === "eth_sendRawTransaction" || method === "evm_setAutomine")) {
      const ready = Number(await forward("eth_getBlockTransactionCountByNumber", ["pending"]));
      if (ready > 0) await forward("evm_mine");
    }
    return result;
  });
}

/**
 * Keeps the blobs of the transactions sent through the result, and serves them as anvil does. Hardhat's node accepts
 * blob transactions while it mines automatically, but it discards their blobs.
 */
export function withBlobStorage<Node extends AnyNode>(node: Node): Promise<Node> {
  const stored = new Map<unknown, readonly string[] | undefined>();
  return behindProxy(node, async ({ method, params }, forward) => {
    if (method === "anvil_getBlobsByTransactionHash") return stored.get(params[0]) ?? null;
    if (method === "eth_sendRawTransaction") {
      const { hash, blobs } = Transaction.from(params[0] as string);
      stored.set(
        hash,
        blobs?.map(({ data }) => data),
      );
    }
    return forward(method, params);
  });
}
