import { once } from "node:events";
import { createServer, type RequestListener, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";

/** A server on this machine. */
export interface Listening {
  readonly url: string;
  stop(): Promise<void>;
}

export interface RpcCall {
  readonly method: string;
  readonly params: readonly unknown[];
}

type RpcRequest = RpcCall & { readonly id: unknown };

/** Serves at a free port. It never closes an idle connection, which a client may just be using. */
export async function listen(listener: RequestListener): Promise<Listening> {
  const server = createServer({ keepAliveTimeout: 0 }, listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async stop() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}

/** Serves JSON-RPC. A rejection of `handler` is answered as an error, with its `code` and `data`. */
export function listenForRpc(handler: (call: RpcCall) => Promise<unknown>): Promise<Listening> {
  const responseTo = async (call: RpcRequest): Promise<object> => {
    const outcome = await handler(call).then(
      (result) => ({ result }),
      ({ code = -32_000, message, data }: Readonly<Record<string, unknown>>) => ({ error: { code, message, data } }),
    );
    return { jsonrpc: "2.0", id: call.id, ...outcome };
  };
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const body = (await json(request)) as RpcRequest | RpcRequest[];
    const responses = await (Array.isArray(body) ? Promise.all(body.map(responseTo)) : responseTo(body));
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify(responses));
  };
  return listen((request, response) => void respond(request, response).catch(() => response.destroy()));
}
