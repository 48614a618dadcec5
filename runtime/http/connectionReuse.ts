import { subscribe } from "node:diagnostics_channel";
import { lookup } from "node:dns/promises";
import type { Agent, ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { CONNECTION_LIFETIME_MS } from "../connectionLifetime";
import type { Clock } from "../ports";
import { systemClock } from "../systemClock";

/** The statuses other than server errors that blame the connection: Request Timeout and Misdirected Request. */
const CONNECTION_STATUSES = [408, 421];

/** For each connection, the monotonic time after which it gets no further request. */
const expiries = new WeakMap<Socket, number>();
let isLimiting = false;

/** Returns true if a connection may get another request after a response with this status. */
export function isReusable(socket: Socket, status: number, now = systemClock.monotonic()): boolean {
  if (status >= 500 || CONNECTION_STATUSES.includes(status)) expiries.set(socket, -Infinity);
  else if (!expiries.has(socket)) expiries.set(socket, now + CONNECTION_LIFETIME_MS);
  return now < (expiries.get(socket) as number);
}

/**
 * Makes every HTTP client of this thread close a connection after a response that shows an outage, and after the first
 * response beyond the connection's lifetime. The clients themselves already close one after a timeout or a network error.
 *
 * It uses the diagnostics channels of `node:http` and undici, because `fetch` and the libraries' own clients have no
 * option for this. Further calls have no effect.
 */
export function limitConnectionReuse(): void {
  if (isLimiting) return;
  isLimiting = true;
  // Despite its name, this channel reports the arrival of a response's headers.
  subscribe("http.client.response.finish", (message) => {
    const { request, response } = message as { request: ClientRequest; response: IncomingMessage };
    if (!isReusable(response.socket, response.statusCode ?? 0)) request.shouldKeepAlive = false;
  });
  const sockets = new WeakMap<object, Socket>();
  subscribe("undici:client:sendHeaders", (message) => {
    const { request, socket } = message as { request: object; socket: Socket };
    sockets.set(request, socket);
  });
  const closing = new WeakSet<object>();
  subscribe("undici:request:headers", (message) => {
    const { request, response } = message as { request: object; response: { statusCode: number } };
    const socket = sockets.get(request);
    if (socket !== undefined && !isReusable(socket, response.statusCode)) closing.add(request);
  });
  // This channel reports the end of a response, before undici gives the connection to the next request.
  subscribe("undici:request:trailers", (message) => {
    const { request } = message as { request: object };
    if (closing.has(request)) sockets.get(request)?.destroy();
  });
}

/** Ends the reuse of one of an agent's connections. A request that is using it can still finish. */
export function discardConnection(agent: Agent, socket: Socket): void {
  expiries.set(socket, -Infinity);
  if (!Object.values(agent.freeSockets).some((idle) => idle?.includes(socket))) return;
  socket.destroy();
  // The agent would otherwise hand the socket out until its `close` event.
  socket.emit("agentRemove");
}

const addressesOf = async (hostname: string): Promise<readonly string[]> =>
  (await lookup(hostname.replace(/^\[|\]$/g, ""), { all: true })).map(({ address }) => address);

/**
 * Closes a subscription's connection once its host name no longer resolves to its address. A fixed lifetime would make
 * all subscribers fetch their data again for no reason. The name is checked once per lifetime, and a failed lookup
 * changes nothing.
 * @returns A promise that resolves when the connection has closed, and never rejects.
 */
export async function closeWhenMoved(
  socket: Socket,
  hostname: string,
  clock: Pick<Clock, "sleep"> = systemClock,
  resolve = addressesOf,
): Promise<void> {
  const closed = new AbortController();
  socket.once("close", () => closed.abort());
  while (!socket.destroyed) {
    await clock.sleep(CONNECTION_LIFETIME_MS, closed.signal).catch(() => undefined);
    if (socket.destroyed) return;
    const addresses = await resolve(hostname).catch(() => undefined);
    if (addresses?.includes(socket.remoteAddress ?? "") === false) socket.destroy();
  }
}
