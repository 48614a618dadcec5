import { once } from "node:events";
import { WebSocket, WebSocketServer } from "ws";
import { watchSocket } from "./liveness";
import { MAX_MESSAGE_CHARACTERS } from "./messageText";
import type { SocketLike } from "./reconnectingSocket";
import { WebSocketTransport, keepConnected } from "./webSocketTransport";

/**
 * The maximum size of a WebSocket frame, in bytes. A larger frame closes the connection before it is buffered in
 * memory.
 */
const MAX_FRAME_BYTES = 2 * MAX_MESSAGE_CHARACTERS;
const MAX_UNSENT_BYTES = 8 * MAX_FRAME_BYTES;
const UNKNOWN_PATH = 404;

/** A running WebSocket server for channel peers. See `servePeers`. */
export interface PeerServer {
  /** The TCP port that the server listens on. */
  readonly port: number;
  /** Terminates all connections and stops the server. */
  close(): Promise<void>;
}

/**
 * Starts a WebSocket server that channel peers can connect to.
 *
 * The server identifies a peer only by the URL path, so include a secret in each path. A peer's new connection replaces
 * its previous one, and unknown paths get a 404 response. The server has no TLS, so put a TLS proxy in front of it if
 * peers connect from other machines.
 *
 * @param peers Maps each path, such as `/channel-1/bob-s3cret`, to the transport for that peer.
 * @param options `host` defaults to `127.0.0.1`, and `port` defaults to any free port. `watch` detects unresponsive
 *   sockets, and should be overridden only in tests.
 * @example
 * ```ts
 * const transport = new WebSocketTransport();
 * const server = await servePeers(new Map([["/channel-1/bob-s3cret", transport]]), { port: 8_080 });
 * const link = new PeerLink(transport);
 * ```
 */
export async function servePeers(
  peers: ReadonlyMap<string, WebSocketTransport>,
  options: { readonly host?: string; readonly port?: number; readonly watch?: typeof watchSocket } = {},
): Promise<PeerServer> {
  const { host = "127.0.0.1", port = 0, watch = watchSocket } = options;
  const server = new WebSocketServer({
    host,
    port,
    maxPayload: MAX_FRAME_BYTES,
    perMessageDeflate: false,
    verifyClient: ({ req }, respond) => respond(peers.has(req.url ?? ""), UNKNOWN_PATH),
  });
  server.on("connection", (socket, request) => {
    socket.on("error", () => undefined);
    limitUnsent(socket);
    // Drop a peer that vanished without closing, or whose messages no longer arrive, so that it has to reconnect.
    const unwatch = watch(socketLike(socket), () => socket.terminate());
    socket.on("close", unwatch);
    peers.get(request.url ?? "")?.attach(socketLike(socket));
  });
  await once(server, "listening");
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("the server is not listening on a TCP port");
  return {
    port: address.port,
    async close() {
      for (const client of server.clients) client.terminate();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/**
 * Connects from Node.js to a peer's WebSocket server, and reconnects automatically. See `keepConnected`.
 *
 * @param signal Closes the transport when aborted.
 */
export function connectPeer(url: string, signal: AbortSignal): WebSocketTransport {
  const options = { perMessageDeflate: false, maxPayload: MAX_FRAME_BYTES };
  return keepConnected(() => socketLike(limitUnsent(new WebSocket(url, options))), signal);
}

/**
 * Terminates the connection if a peer keeps sending requests without reading the responses, which would otherwise fill
 * this process's memory.
 */
function limitUnsent(socket: WebSocket): WebSocket {
  const check = (): void => {
    if (socket.bufferedAmount > MAX_UNSENT_BYTES) socket.terminate();
  };
  return socket.on("ping", check).on("message", check);
}

/**
 * Casts a socket from the `ws` package to `SocketLike`. It differs from a browser's WebSocket only in the types of its
 * events.
 */
function socketLike(socket: WebSocket): SocketLike {
  return socket as unknown as SocketLike;
}
