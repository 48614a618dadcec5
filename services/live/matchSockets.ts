import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { FastifyInstance } from "fastify";
import { WebSocket, WebSocketServer } from "ws";
import { ATTEMPT_PARAMETER, LIVE_PATH, MATCH_PARAMETER, PAGE_PARAMETER, type Attempt } from "../../protocol/api/live";
import { INPUT_BYTES } from "../../protocol/game/liveMessages";
import { notFound } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import { onUpgrade, rejectUpgrade } from "../../runtime/http/socketServer";
import type { Clock } from "../../runtime/ports";
import type { LiveMetrics } from "./liveMetrics";
import type { Connection } from "./match";
import type { Pass, Referee } from "./referee";

/** The rate limit on one player's messages. It continues across that player's connections. */
export const MESSAGES = { perSecond: 60, burst: 200 } as const;
/** The rate limit on one player's connections. */
export const CONNECTIONS = { perSecond: 1, burst: 10 } as const;
/** The unsent bytes after which a connection is closed. Its player gets a snapshot on the next connection. */
export const MAX_UNSENT_BYTES = 32_768;
/** The size of an input with its WebSocket header and mask. */
const INPUT_FRAME_BYTES = 6 + INPUT_BYTES;
/** The time that a page gets to acknowledge the end of its connection. */
const CLOSE_MS = 1_000;

function parameterOf({ url = "" }: IncomingMessage, name: string): string {
  return new URLSearchParams(url.slice(url.indexOf("?") + 1)).get(name) ?? "";
}

const tokenIn = (request: IncomingMessage): string => parameterOf(request, MATCH_PARAMETER);

/** Returns a request's attempt, or `undefined` if it has no valid one. Clients of release 3.0.0 send none. */
function attemptIn(request: IncomingMessage): Attempt | undefined {
  const page = parameterOf(request, PAGE_PARAMETER);
  const number = parameterOf(request, ATTEMPT_PARAMETER);
  const isValid = /^[\w-]{1,64}$/.test(page) && /^\d{1,9}$/.test(number);
  return isValid ? { page, number: Number(number) } : undefined;
}

/** Wraps a player's WebSocket, so that a player who does not read cannot fill the referee's memory. */
export function connectionOf(socket: WebSocket): Connection {
  return {
    send(message) {
      if (socket.readyState !== WebSocket.OPEN) return;
      if (socket.bufferedAmount > MAX_UNSENT_BYTES) socket.terminate();
      else socket.send(message);
    },
    close() {
      const timer = setTimeout(() => socket.terminate(), CLOSE_MS).unref();
      socket.once("close", () => clearTimeout(timer));
      socket.close();
    },
  };
}

/** Serves `LIVE_PATH`: the players' WebSockets, and the request that tells a page whether its match still exists. */
export function addMatchSockets(app: FastifyInstance, referee: Referee, metrics: LiveMetrics, clock: Clock): void {
  // The `ws` package also sets TCP_NODELAY on each connection.
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: INPUT_BYTES,
    perMessageDeflate: false,
    autoPong: false,
  });
  const messageRate = new RateLimit(MESSAGES.perSecond, MESSAGES.burst, clock);
  const connectionRate = new RateLimit(CONNECTIONS.perSecond, CONNECTIONS.burst, clock);
  const keyOf = ({ match, player }: Pass): string => `${match.id}/${player}`;

  const serve = (socket: WebSocket, stream: Duplex, pass: Pass, attempt: Attempt | undefined): void => {
    const { match, player } = pass;
    const key = keyOf(pass);
    const connection = connectionOf(socket);
    // Bytes are counted instead of messages, because pings and empty fragments cost time too.
    stream.prependListener("data", ({ length }: Buffer) => {
      if (!messageRate.allows(key, length / INPUT_FRAME_BYTES)) socket.terminate();
    });
    socket.on("message", (data, isBinary) => {
      if (socket.readyState !== WebSocket.OPEN) return;
      if (!isBinary || !match.receive(player, data as Buffer)) socket.terminate();
    });
    socket.on("error", () => socket.terminate());
    socket.on("close", () => {
      metrics.sockets.dec();
      match.disconnect(player, connection);
    });
    metrics.sockets.inc();
    match.connect(player, connection, attempt);
    // Tokens of finished matches are easy to collect, so their holders get no time to keep a connection open.
    if (match.result !== undefined) stream.end(() => stream.destroy());
  };

  onUpgrade(app.server, LIVE_PATH, [], (request, stream, head) => {
    const pass = referee.passOf(tokenIn(request));
    if (pass === undefined) return rejectUpgrade(stream, 404);
    if (!connectionRate.allows(keyOf(pass))) return rejectUpgrade(stream, 429);
    server.handleUpgrade(request, stream, head, (socket) => serve(socket, stream, pass, attemptIn(request)));
  });
  app.get(LIVE_PATH, async ({ raw }, reply) => {
    reply.headers({ "access-control-allow-origin": "*", "cache-control": "no-store" });
    if (referee.passOf(tokenIn(raw)) !== undefined) return {};
    throw notFound("UNKNOWN_MATCH", "The referee has no match for this token.");
  });
  app.addHook("preClose", async () => {
    for (const socket of server.clients) socket.terminate();
  });
}
