import { once } from "node:events";
import { createServer } from "node:http";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from "node:http2";
import { connect, type AddressInfo, type Server, type Socket } from "node:net";
import { pipeline, type Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { WebSocketServer } from "ws";
import { PING_PATH, pingResponse } from "../../../relayer/layer2/probe/ping";
import { selfSignedCertificate } from "./certificate";
import { etagOf } from "../store/s3";

export const PROBE_KEY = "key";

/** What a client needs in order to reach an `Http2Server`. It can be sent to a thread. */
export interface Target {
  readonly url: string;
  /** The URL of an outbound proxy that connects every tunnel to the server. */
  readonly proxy: string;
  readonly cert: string;
}

/** A request that has arrived at the server. */
export interface Arrival {
  readonly connection: Socket;
  respond(status: number): void;
}

/** A TLS server on this machine that prefers HTTP/2, as object stores do. Its WebSockets echo every message. */
export interface Http2Server {
  readonly target: Target;
  /** The connection of each request so far. */
  readonly used: readonly Socket[];
  /** The host and port that each tunnel of the proxy was asked for. */
  readonly tunnels: readonly string[];
  /** Resolves to the next request, and leaves the response to the caller. Other requests get status 200 at once. */
  hold(): Promise<Arrival>;
  stop(): void;
}

export async function startHttp2Server(): Promise<Http2Server> {
  const credentials = selfSignedCertificate();
  const connections = new Map<number | undefined, Socket>();
  const used: Socket[] = [];
  const tunnels: string[] = [];
  const holders: ((arrival: Arrival) => void)[] = [];

  async function receive(request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    // The `socket` of an HTTP/2 request is a proxy object of its own.
    const connection = connections.get(request.socket.remotePort) as Socket;
    const body = JSON.stringify(await bodyFor(request));
    const respond = (status: number): void =>
      void response.writeHead(status, { "content-type": "application/json", etag: etagOf(body) }).end(body);
    used.push(connection);
    const holder = holders.shift();
    if (holder === undefined) respond(200);
    else holder({ connection, respond });
  }

  const options = { ...credentials, allowHTTP1: true, settings: { enableConnectProtocol: true } };
  const server = createSecureServer(options, (request, response) => void receive(request, response));
  // The server never closes an idle connection, so that tests see when a client does.
  Object.assign(server, { keepAliveTimeout: 0 });
  server.prependListener("secureConnection", (socket: Socket) => connections.set(socket.remotePort, socket));
  const echoes = new WebSocketServer({ noServer: true });
  server.on("upgrade", (request, socket: Duplex, head: Buffer) =>
    echoes.handleUpgrade(request, socket, head, (opened) => opened.on("message", (data) => opened.send(`${data}`))),
  );
  const port = await portOf(server);

  const proxy = createServer().on("connect", ({ url = "" }, socket) => {
    tunnels.push(url);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => undefined);
  });
  const proxyPort = await portOf(proxy);

  return {
    target: { url: `https://127.0.0.1:${port}`, proxy: `http://127.0.0.1:${proxyPort}`, cert: credentials.cert },
    used,
    tunnels,
    hold: () => new Promise((resolve) => holders.push(resolve)),
    stop() {
      proxy.close();
      server.close();
      for (const connection of connections.values()) connection.destroy();
    },
  };
}

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/** Returns a response that the probe accepts, or one that a JSON-RPC client accepts. */
async function bodyFor(request: Http2ServerRequest): Promise<object> {
  const { pathname, searchParams } = new URL(request.url, "https://127.0.0.1");
  const { id } = JSON.parse((await text(request)) || "{}") as { readonly id?: number };
  if (pathname === PING_PATH) return pingResponse(Object.fromEntries(searchParams), PROBE_KEY);
  return { jsonrpc: "2.0", id, result: "0x1" };
}
