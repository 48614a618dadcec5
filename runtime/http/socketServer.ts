import { STATUS_CODES, type IncomingMessage, type Server } from "node:http";
import type { Duplex } from "node:stream";
import proxyAddr from "@fastify/proxy-addr";
import { WebSocket, WebSocketServer } from "ws";
import { ZodError } from "zod";
import { identifyClient, type Client } from "./client";
import type { ClientCapacity } from "./clientLimits";
import { FairCounter } from "./fairShare";
import { addSocketUsage, type SocketUsage } from "./socketUsage";

/** Default maximum number of connections, in total and for each client and IP address. */
export const MAX_CONNECTIONS = 2_000;
const CAPACITY: ClientCapacity = { perClient: 64, perAddress: 256 };
/** Unsent bytes after which a slow client is disconnected; it can subscribe again and request what it missed. */
const MAX_BUFFERED = 4 * 1_048_576;
/**
 * Pings are not answered while this many bytes are unsent. Otherwise, pongs would pile up for a client that does not
 * read.
 */
const MAX_BUFFERED_FOR_PONG = 4_096;
const PING_MS = 30_000;
const TOO_MANY = 1_013;
const RESTARTING = 1_012;
const MALFORMED = 1_007;

/** The paths at which each HTTP server accepts upgrade requests. */
const pathsOf = new WeakMap<Server, Set<string>>();

/**
 * Responds to an upgrade request with an error status, and closes the connection. A reverse proxy would take a
 * connection that closes without a response for a network fault, and would retry the request many times.
 */
export function rejectUpgrade(socket: Duplex, status: number): void {
  if (!socket.writable) return;
  const response = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`;
  socket.on("error", () => socket.destroy()).end(response, () => socket.destroy());
}

/**
 * Passes a server's upgrade requests for the path `served` to `take`, together with their sender. Upgrade
 * requests for a path that nothing serves get a 404 response.
 */
export function onUpgrade(
  server: Server,
  served: string,
  proxies: readonly string[],
  take: (request: IncomingMessage, socket: Duplex, head: Buffer, client: Client) => void,
): void {
  const isProxy = proxyAddr.compile([...proxies]);
  const paths = (pathsOf.get(server) ?? new Set<string>()).add(served);
  pathsOf.set(server, paths);
  server.on("upgrade", (request, socket, head) => {
    // Not parsed as a URL: an invalid one would throw outside of any handler.
    const [path] = (request.url ?? "/").split("?", 1);
    if (path !== served) return void (paths.has(path ?? "") || rejectUpgrade(socket, 404));
    // Upgrades bypass routes, so compute the equivalent of `request.ip`. An already closed socket has no address.
    take(request, socket, head, identifyClient(server, request, proxyAddr(request, isProxy) ?? "unknown"));
  });
}

/**
 * Handles the connections and messages of a `SocketServer`'s clients. Each connection is identified by a number that
 * is never reused.
 */
export interface SocketHandler {
  opened?(connection: number, client: Client, request: IncomingMessage): void;
  /** A client's next message waits until the promise resolves; if it rejects, the client is disconnected. */
  received(connection: number, client: Client, text: string): Promise<void>;
  closed(connection: number): void;
}

/** A class of clients whose connections have their own limits, which other clients cannot use up. */
export interface SocketLane {
  /** Returns the sender of an upgrade request if it belongs to the lane, and otherwise undefined. */
  readonly identify: (request: IncomingMessage, client: Client) => Client | undefined;
  readonly maxBytes: number;
  readonly maxConnections: number;
  /** The setting that `maxConnections` comes from, if there is one. The metrics then report its usage. */
  readonly setting?: string | undefined;
  /** Maximum number of connections of one client. The lane has no limit per IP address. */
  readonly perClient: number;
  /** Number of unsent bytes after which a connection is closed. */
  readonly maxBuffered: number;
  /** Time without a message after which a connection is closed. It is checked before each ping. */
  readonly maxIdleMs: number;
}

export interface SocketSettings extends Pick<SocketLane, "setting"> {
  readonly path: string;
  /** Maximum size of a client message, in bytes. */
  readonly maxBytes: number;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  /** Optional overrides for the default limits. */
  readonly maxConnections?: number | undefined;
  readonly capacity?: ClientCapacity;
  readonly maxBuffered?: number;
  readonly lane?: SocketLane;
}

/** The connections that share a set of limits. */
interface Pool extends Pick<SocketLane, "maxBuffered" | "maxIdleMs"> {
  readonly upgrades: WebSocketServer;
  readonly open: FairCounter;
  readonly usage: SocketUsage;
}

const poolOf = (limits: Omit<SocketLane, "identify">, perAddress: number, path: string): Pool => ({
  ...limits,
  usage: { path, setting: limits.setting ?? "", limit: limits.maxConnections, open: 0, peak: 0 },
  upgrades: new WebSocketServer({ noServer: true, maxPayload: limits.maxBytes, autoPong: false }),
  open: new FairCounter({ perClient: limits.perClient, perAddress, total: limits.maxConnections }),
});

interface Connection {
  readonly socket: WebSocket;
  readonly client: Client;
  readonly pool: Pool;
  /** Number of pings since the last message. */
  idlePings: number;
  alive: boolean;
  /** Messages that the handler has not finished processing. These are at most the messages from one network read. */
  readonly untaken: string[];
  /** Resolves when the handler has processed all messages in `untaken`. */
  taken: Promise<void>;
}

/** Pings a client, or disconnects it if it did not answer the last ping or has been idle for too long. */
function ping(connection: Connection): void {
  const isIdle = connection.idlePings * PING_MS >= connection.pool.maxIdleMs;
  if (!connection.alive || isIdle) return connection.socket.terminate();
  connection.idlePings += 1;
  connection.alive = false;
  connection.socket.ping();
}

/**
 * Manages a server's WebSocket connections and enforces limits on them. It passes messages to a handler without
 * interpreting them.
 */
export class SocketServer {
  private readonly pools: readonly Pool[];
  private readonly connections = new Map<number, Connection>();
  private count = 0;

  constructor(
    server: Server,
    settings: SocketSettings,
    private readonly handler: SocketHandler,
  ) {
    const {
      maxBytes,
      maxConnections = MAX_CONNECTIONS,
      maxBuffered = MAX_BUFFERED,
      capacity = CAPACITY,
      lane,
      path,
      setting,
    } = settings;
    const limits = {
      maxBytes,
      maxConnections,
      setting,
      maxBuffered,
      perClient: capacity.perClient,
      maxIdleMs: Infinity,
    };
    const common = poolOf(limits, capacity.perAddress, path);
    const own = lane && poolOf(lane, Infinity, path);
    this.pools = own === undefined ? [common] : [common, own];
    for (const { usage } of this.pools) if (usage.setting !== "") addSocketUsage(server, usage);
    onUpgrade(server, path, settings.proxies, (request, socket, head, client) => {
      const member = lane?.identify(request, client);
      const pool = (member && own) ?? common;
      pool.upgrades.handleUpgrade(request, socket, head, (opened) => this.add(opened, member ?? client, request, pool));
    });
  }

  /** Sends a text on those of the connections that are still open. */
  send(connections: readonly number[], text: string): void {
    for (const id of connections) {
      const connection = this.connections.get(id);
      if (connection?.socket.readyState !== WebSocket.OPEN) continue;
      const { socket, pool } = connection;
      if (socket.bufferedAmount > pool.maxBuffered) socket.terminate();
      else socket.send(text);
    }
  }

  drop(connection: number): void {
    this.connections.get(connection)?.socket.terminate();
  }

  /**
   * Closes all connections with a restart code, so that clients reconnect and subscribe again. Use it when the handler
   * has lost its client state.
   */
  disconnect(): void {
    for (const { socket } of this.connections.values()) socket.close(RESTARTING, "restarting");
  }

  close(): void {
    for (const { socket } of this.connections.values()) socket.terminate();
    for (const { upgrades } of this.pools) upgrades.close();
  }

  private add(socket: WebSocket, client: Client, request: IncomingMessage, pool: Pool): void {
    // Needed for rejected connections too: an invalid frame emits an error, and an unhandled one ends the process.
    socket.on("error", () => socket.terminate());
    const release = pool.open.acquire(client, () => socket.terminate());
    if (release === undefined) return socket.close(TOO_MANY, "too many");
    const id = this.count++;
    const { usage } = pool;
    usage.open += 1;
    usage.peak = Math.max(usage.peak, usage.open);
    const connection: Connection = {
      socket,
      client,
      pool,
      idlePings: 0,
      alive: true,
      untaken: [],
      taken: Promise.resolve(),
    };
    this.connections.set(id, connection);
    this.handler.opened?.(id, client, request);
    // Each connection has its own timer, because pinging thousands of them in one turn would delay every message.
    const pulse = setInterval(() => ping(connection), PING_MS).unref();
    socket.on("pong", () => {
      connection.alive = true;
    });
    socket.on("ping", (data) => {
      if (socket.bufferedAmount < MAX_BUFFERED_FOR_PONG) socket.pong(data);
    });
    const forget = async (): Promise<void> => {
      clearInterval(pulse);
      await connection.taken;
      release();
      usage.open -= 1;
      this.connections.delete(id);
      this.handler.closed(id);
    };
    socket.on("close", () => void forget());
    socket.on("message", (data, isBinary) => {
      if (isBinary) return socket.close(1_003, "texts only");
      if (socket.readyState !== WebSocket.OPEN) return;
      connection.idlePings = 0;
      if (connection.untaken.push(String(data)) === 1) connection.taken = this.pass(id, connection);
    });
  }

  /** Passes a client's messages to the handler one at a time, and pauses the socket until they are processed. */
  private async pass(id: number, { socket, client, untaken }: Connection): Promise<void> {
    socket.pause();
    try {
      for (const text of untaken) await this.handler.received(id, client, text);
    } catch (error) {
      if (error instanceof SyntaxError || error instanceof ZodError) socket.close(MALFORMED, "malformed message");
      else socket.close(RESTARTING, "restarting");
    } finally {
      untaken.length = 0;
      socket.resume();
    }
  }
}
