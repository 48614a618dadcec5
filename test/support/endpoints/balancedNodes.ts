import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { LocalNode } from "../../../devnet/nodes/nodes";
import { generator } from "../random";

/** Index of the block parameter, by method that reads a state. */
const BLOCK_AT: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getStorageAt: 2,
};

interface Question {
  readonly id: unknown;
  readonly method: string;
  readonly params: readonly unknown[];
}

export interface BalancedNodes {
  readonly url: string;
  stop(): Promise<void>;
}

/** Starts a load balancer in front of two nodes, of which the second is `blocks` behind. */
export async function startBalancedNodes(node: LocalNode, blocks: number): Promise<BalancedNodes> {
  const either = generator(blocks);
  const answer = async ({ method, params }: Question): Promise<unknown> => {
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
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    void (async () => {
      const question = (await json(request)) as Question;
      const outcome = await answer(question).then(
        (result) => ({ result }),
        (error: unknown) => ({ error: { code: -32_000, message: (error as Error).message } }),
      );
      response.writeHead(200, { "content-type": "application/json" });
      response.end(JSON.stringify({ jsonrpc: "2.0", id: question.id, ...outcome }));
    })();
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async stop() {
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    },
  };
}
