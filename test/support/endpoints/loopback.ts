import { once } from "node:events";
import { createServer, type RequestListener, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { NodeClient } from "../../../devnet/bsc/nodeClient";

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

type RpcHandler = (call: RpcCall) => Promise<unknown>;

/** Answers a JSON-RPC request or batch. */
async function respondTo(body: string, handler: RpcHandler): Promise<string> {
  const responseTo = async (call: RpcRequest): Promise<object> => {
    const outcome = await handler(call).then(
      (result) => ({ result }),
      ({ code = -32_000, message, data }: Readonly<Record<string, unknown>>) => ({ error: { code, message, data } }),
    );
    return { jsonrpc: "2.0", id: call.id, ...outcome };
  };
  const calls = JSON.parse(body) as RpcRequest | RpcRequest[];
  return JSON.stringify(await (Array.isArray(calls) ? Promise.all(calls.map(responseTo)) : responseTo(calls)));
}

/** A client that calls a server's handler directly, because an HTTP request costs ten times as much as most calls. */
class DirectClient extends NodeClient {
  constructor(
    url: string,
    private readonly handler: RpcHandler,
  ) {
    super(url);
  }

  override post(body: string): Promise<string> {
    return respondTo(body, this.handler);
  }
}

export interface RpcServer extends Listening {
  /** Reaches the server without HTTP. Pass it to a proxy instead of the URL. */
  readonly client: NodeClient;
}

/** Serves JSON-RPC. A rejection of `handler` is answered as an error, with its `code` and `data`. */
export async function listenForRpc(handler: RpcHandler): Promise<RpcServer> {
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const reply = await respondTo(await text(request), handler);
    response.setHeader("content-type", "application/json");
    response.end(reply);
  };
  const server = await listen((request, response) => void respond(request, response).catch(() => response.destroy()));
  return { ...server, client: new DirectClient(server.url, handler) };
}
