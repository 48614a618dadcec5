import { once } from "node:events";
import { WebSocket, WebSocketServer } from "ws";
import { watchSocket } from "./liveness";
import { MAX_MESSAGE_CHARACTERS } from "./messageText";
import { WebSocketTransport, keepConnected, type SocketLike } from "./webSocketTransport";

/** Limit of a frame in bytes: a longer one ends the connection before it is kept in memory. */
const MAX_FRAME_BYTES = 2 * MAX_MESSAGE_CHARACTERS;
const MAX_UNSENT_BYTES = 8 * MAX_FRAME_BYTES;
const UNKNOWN_PATH = 404;

/** A listening server that identifies peers by the path that they connect to. */
export interface PeerServer {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Starts a server for Node that accepts connections on the given paths, such as `/channel-1/bob-s3cret`; a peer's new
 * connection replaces its old one. Put a proxy with TLS in front of it if peers connect from other machines.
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
    verifyClient: ({ req }, answer) => answer(peers.has(req.url ?? ""), UNKNOWN_PATH),
  });
  server.on("connection", (socket, request) => {
    socket.on("error", () => undefined);
    limitUnsent(socket);
    // A peer may vanish without closing its connection, or hear this side and not be heard: then it has to connect again.
    const unwatch = watch(socketLike(socket), () => socket.terminate());
    socket.on("close", unwatch);
    peers.get(request.url ?? "")?.attach(socketLike(socket));
  });
  await once(server, "listening");
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("the server listens on no port");
  return {
    port: address.port,
    async close() {
      for (const client of server.clients) client.terminate();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** Connects from Node to a peer's server, and reconnects when the connection ends. */
export function connectPeer(url: string, signal: AbortSignal): WebSocketTransport {
  const options = { perMessageDeflate: false, maxPayload: MAX_FRAME_BYTES };
  return keepConnected(() => socketLike(limitUnsent(new WebSocket(url, options))), signal);
}

/** Ends the connection of a peer that asks and does not read: the answers would fill this process's memory. */
function limitUnsent(socket: WebSocket): WebSocket {
  const check = (): void => {
    if (socket.bufferedAmount > MAX_UNSENT_BYTES) socket.terminate();
  };
  return socket.on("ping", check).on("message", check);
}

/** Casts a socket of `ws`, which differs from the browser's only in the types of its events. */
function socketLike(socket: WebSocket): SocketLike {
  return socket as unknown as SocketLike;
}
