import type { IncomingHttpHeaders } from "node:http";
import type { Readable } from "node:stream";
import type { Client, Dispatcher, buildConnector } from "undici";
import { limitConnectionReuse } from "../../../sdk/transport/connectionReuse";
import { connectThrough, proxyFor } from "./outboundProxy";
import { undici } from "./undici";

/** Idle time from which a server may be closing a connection. Many do so after five seconds, without announcing it. */
const STALE_MS = 4_000;
/** This outlasts the pauses between a quiet relayer's polls, which would otherwise each need a TLS handshake. */
const LASTING_MS = 26_000;
/** If a server announces when it closes idle connections, they are closed this much earlier. */
const MARGIN_MS = 1_000;
const CLOSED_CODES: readonly unknown[] = ["ECONNRESET", "EPIPE", "UND_ERR_SOCKET"];

export interface PoolOptions {
  /** Reaches remote hosts through the proxy that the environment names, if any. */
  readonly usesProxy?: boolean;
  /**
   * Keeps idle connections for longer than many servers do. A request is repeated if the server closes such a connection
   * instead of responding, so every request must be safe to repeat.
   */
  readonly isLasting?: boolean;
  /** Closes a connection on which no byte has moved for this long, even during a request. */
  readonly stalledMs?: number;
  /** The options of each socket, such as certificates or a DNS lookup. */
  readonly socket?: object;
}

export type PoolRequest = Pick<Dispatcher.RequestOptions, "method" | "path" | "headers" | "body"> & {
  /** Aborting it also ends the response's body. There is no other timeout. */
  readonly signal: AbortSignal;
};

export interface HttpResponse {
  readonly status: number;
  readonly headers?: IncomingHttpHeaders;
  /** The caller must either read the body to the end or destroy it. */
  readonly body: Readable;
  /** Ends the reuse of the connection. Call it if the body shows an outage that the status does not. */
  readonly discardConnection?: () => void;
}

interface Connection {
  readonly client: Client;
  /** The signal of the latest request. */
  signal: AbortSignal;
  /** The monotonic time at which the connection last became idle. */
  freedAt: number;
}

/**
 * Sends requests over HTTP/1.1 connections, and reuses those within the limits of `limitConnectionReuse`. undici's own
 * pools are not used, because they cannot discard one connection, do not tell how long one was idle, and open a second
 * one if a request follows a response at once.
 */
export class ConnectionPool {
  /** The idle connections to each origin. The most recently used one is last. */
  private readonly idle = new Map<string, Connection[]>();
  private connector: buildConnector.connector | undefined;

  constructor(private readonly options: PoolOptions = {}) {}

  /** Sends a request to the origin of `url`. Redirects are not followed. */
  async send(url: URL, request: PoolRequest): Promise<Required<HttpResponse>> {
    const { origin } = url;
    request.signal.throwIfAborted();
    const connection = this.take(origin) ?? this.open(url, request.signal);
    const { client } = connection;
    const idleMs = performance.now() - connection.freedAt;
    // A server that restarts closes its idle connections too, which this process may not have noticed yet.
    const isRepeatable = this.options.isLasting ? idleMs >= STALE_MS : idleMs >= 0 && request.method === "GET";
    connection.signal = request.signal;
    try {
      const { statusCode, headers, body } = await undici().request.call(client, request);
      body.once("end", () => this.free(origin, connection));
      body.once("close", () => void (body.readableEnded || client.destroy()));
      return { status: statusCode, headers, body, discardConnection: () => this.discard(origin, connection) };
    } catch (error) {
      void client.destroy();
      if (isRepeatable && CLOSED_CODES.includes((error as NodeJS.ErrnoException).code)) return this.send(url, request);
      throw error;
    }
  }

  private open(url: URL, signal: AbortSignal): Connection {
    limitConnectionReuse();
    const { Client, buildConnector } = undici();
    const { usesProxy, isLasting, stalledMs, socket } = this.options;
    const proxy = usesProxy ? proxyFor(url, process.env) : undefined;
    const idleMs = isLasting ? LASTING_MS : STALE_MS;
    this.connector ??= buildConnector({ ...socket, allowH2: false, timeout: 0 });
    const direct = this.connector;
    const connect: buildConnector.connector = (target, done) => {
      if (proxy === undefined) return direct(target, done);
      connectThrough(proxy, target, direct, connection.signal).then(
        (tunnel) => done(null, tunnel),
        (error: Error) => done(error, null),
      );
    };
    const client = new Client(url.origin, {
      connect: stalledMs === undefined ? connect : closingAfter(stalledMs, connect),
      headersTimeout: 0,
      bodyTimeout: 0,
      keepAliveTimeout: idleMs,
      keepAliveMaxTimeout: idleMs,
      keepAliveTimeoutThreshold: MARGIN_MS,
    });
    const connection: Connection = { client, signal, freedAt: Infinity };
    client.on("disconnect", () => this.remove(url.origin, connection));
    return connection;
  }

  private take(origin: string): Connection | undefined {
    const idle = this.idle.get(origin);
    if (idle?.length === 1) this.idle.delete(origin);
    return idle?.pop();
  }

  private free(origin: string, connection: Connection): void {
    if (connection.client.closed || !connection.client.stats.connected) return;
    connection.freedAt = performance.now();
    this.idle.getOrInsertComputed(origin, () => []).push(connection);
  }

  private remove(origin: string, connection: Connection): void {
    const others = this.idle.get(origin)?.filter((each) => each !== connection) ?? [];
    if (others.length === 0) this.idle.delete(origin);
    else this.idle.set(origin, others);
  }

  /** Closes a connection. A request that is using it can still finish. */
  private discard(origin: string, connection: Connection): void {
    this.remove(origin, connection);
    // The promise rejects if the client is already destroyed.
    connection.client.close().catch(() => undefined);
  }
}

const closingAfter =
  (stalledMs: number, connect: buildConnector.connector): buildConnector.connector =>
  (target, done) =>
    connect(target, (...result) => {
      const [, socket] = result;
      socket?.setTimeout(stalledMs, () => socket.destroy());
      done(...result);
    });
