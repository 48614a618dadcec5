import type { Server } from "node:http";
import { WebSocket, WebSocketServer } from "ws";
import { addressBehind, clientAddress } from "../../base/clientAddress";
import { MAX_REQUEST_BYTES } from "./requestMessages";

export const SOCKET_PATH = "/rollup/ws";
/** Most connections, in total and per network address (`clientAddress`). */
const MAX_CONNECTIONS = 2_000;
const MAX_OF_ADDRESS = 64;
/** Unsent bytes after which a slow client is disconnected; it can subscribe again and request what it missed. */
const MAX_BUFFERED = 4 * 1_048_576;
const PING_MS = 30_000;
const TOO_MANY = 1_013;
const RESTARTING = 1_012;

/** Takes what the clients of a `SocketServer` do. A client is a number that is never used again. */
export interface SocketHandler {
  /** Nothing more is read from this client until the promise resolves; if it rejects, the client is disconnected. */
  received(client: number, source: string, text: string): Promise<void>;
  closed(client: number): void;
}

interface Connection {
  readonly socket: WebSocket;
  readonly source: string;
  alive: boolean;
  /** Messages that the handler has not taken yet. */
  untaken: number;
}

/** Keeps the WebSocket connections of layer 2's clients within limits. It does not look into their messages. */
export class SocketServer {
  private readonly upgrades = new WebSocketServer({ noServer: true, maxPayload: MAX_REQUEST_BYTES });
  private readonly connections = new Map<number, Connection>();
  private readonly pulse = setInterval(() => this.ping(), PING_MS).unref();
  private count = 0;

  /** @param proxies Trusted reverse proxies. */
  constructor(
    server: Server,
    proxies: readonly string[],
    private readonly handler: SocketHandler,
  ) {
    server.on("upgrade", (request, socket, head) => {
      // Not parsed as a URL: an invalid one would throw outside of any handler.
      const [path] = (request.url ?? "/").split("?", 1);
      if (path !== SOCKET_PATH) return socket.destroy();
      const source = clientAddress(addressBehind(proxies, request));
      this.upgrades.handleUpgrade(request, socket, head, (opened) => this.add(opened, source));
    });
  }

  /** Sends a text to those of the clients that are still connected. */
  send(clients: readonly number[], text: string): void {
    for (const client of clients) {
      const socket = this.connections.get(client)?.socket;
      if (socket?.readyState !== WebSocket.OPEN) continue;
      if (socket.bufferedAmount > MAX_BUFFERED) socket.terminate();
      else socket.send(text);
    }
  }

  /** Tells all clients to connect and subscribe again, since the handler has lost what it knew of them. */
  disconnect(): void {
    for (const { socket } of this.connections.values()) socket.close(RESTARTING, "restarting");
  }

  close(): void {
    clearInterval(this.pulse);
    for (const { socket } of this.connections.values()) socket.terminate();
    this.upgrades.close();
  }

  private add(socket: WebSocket, source: string): void {
    // Needed for rejected connections too: an invalid frame emits an error, and an unhandled one ends the process.
    socket.on("error", () => socket.terminate());
    const ofAddress = [...this.connections.values()].filter((other) => other.source === source).length;
    if (this.connections.size >= MAX_CONNECTIONS || ofAddress >= MAX_OF_ADDRESS)
      return socket.close(TOO_MANY, "too many");
    const client = this.count++;
    const connection: Connection = { socket, source, alive: true, untaken: 0 };
    this.connections.set(client, connection);
    socket.on("pong", () => (connection.alive = true));
    socket.on("close", () => {
      this.connections.delete(client);
      this.handler.closed(client);
    });
    socket.on("message", (data, isBinary) => {
      if (isBinary) socket.close(1_003, "texts only");
      else if (socket.readyState === WebSocket.OPEN) void this.pass(client, connection, String(data));
    });
  }

  private async pass(client: number, connection: Connection, text: string): Promise<void> {
    const { socket, source } = connection;
    if (connection.untaken++ === 0) socket.pause();
    await this.handler.received(client, source, text).catch(() => socket.close(RESTARTING, "restarting"));
    if (--connection.untaken === 0) socket.resume();
  }

  /** Disconnects clients that did not answer the last ping, and pings the others. */
  private ping(): void {
    for (const connection of this.connections.values()) {
      if (!connection.alive) connection.socket.terminate();
      connection.alive = false;
      connection.socket.ping();
    }
  }
}
