import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { network } from "hardhat";

interface Asked {
  readonly id: number;
  readonly method: string;
  readonly params: readonly unknown[];
}

type Change = (method: string, result: unknown, params: readonly unknown[]) => unknown;

/** HTTP endpoint of Hardhat's in-process chain. */
export interface InProcessEndpoint {
  readonly url: string;
  stop(): Promise<void>;
}

/** @param change What it answers instead of what the chain says and does; what it throws is answered as an error. */
export async function startInProcessEndpoint(change: Change = (_, result) => result): Promise<InProcessEndpoint> {
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => void answer(request, response, change));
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

async function answer(request: IncomingMessage, response: ServerResponse, change: Change): Promise<void> {
  const { id, method, params } = (await json(request)) as Asked;
  const outcome = await network.provider
    .send(method, [...params])
    .then((result: unknown) => ({ result: change(method, result, params) }))
    .catch((error: { readonly code?: number; readonly message: string; readonly data?: unknown }) => ({
      error: { code: error.code ?? -32_000, message: error.message, data: error.data },
    }));
  response.setHeader("content-type", "application/json");
  response.end(JSON.stringify({ jsonrpc: "2.0", id, ...outcome }));
}
