import { subscribe } from "node:diagnostics_channel";
import type { ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { CONNECTION_LIFETIME_MS } from "./connectionLifetime";

/** The statuses other than server errors that blame the connection: Request Timeout and Misdirected Request. */
const CONNECTION_STATUSES = [408, 421];
/** The global property in which undici 8 keeps the dispatcher of `fetch` and `WebSocket`. */
const DISPATCHER = Symbol.for("undici.globalDispatcher.2");

type Dispatch = (options: object, handler: unknown) => boolean;

/** The part of undici's dispatcher that is used here. */
interface Dispatcher {
  compose(interceptor: (dispatch: Dispatch) => Dispatch): Dispatcher;
}

/** For each connection, the monotonic time after which it gets no further request. */
const expiries = new WeakMap<Socket, number>();
let isLimiting = false;

/** Returns true if a connection may get another request after a response with this status. */
export function isReusable(socket: Socket, status: number, now = performance.now()): boolean {
  if (status >= 500 || CONNECTION_STATUSES.includes(status)) expiries.set(socket, -Infinity);
  else if (!expiries.has(socket)) expiries.set(socket, now + CONNECTION_LIFETIME_MS);
  return now < (expiries.get(socket) as number);
}

/**
 * Makes every HTTP client of this Node.js thread close a connection after a response that shows an outage, and after the
 * first response beyond the connection's lifetime. The clients themselves already close one after a timeout or a network
 * error. No other request fails, because a connection carries only one at a time.
 *
 * Call it when a program or a thread that makes requests starts. Further calls have no effect. It uses the diagnostics
 * channels of `node:http` and undici, because `fetch` and the libraries' own clients have no option for this.
 */
export function limitConnectionReuse(): void {
  if (isLimiting) return;
  isLimiting = true;
  disableHttp2();
  // Despite its name, this channel reports the arrival of a response's headers.
  subscribe("http.client.response.finish", (message) => {
    const { request, response } = message as { request: ClientRequest; response: IncomingMessage };
    if (!isReusable(response.socket, response.statusCode ?? 0)) request.shouldKeepAlive = false;
  });
  const sockets = new WeakMap<object, Socket>();
  subscribe("undici:client:sendHeaders", (message) => {
    const { request, socket } = message as { request: object; socket: Socket };
    // A library with its own dispatcher may still use HTTP/2, and then other requests share the connection.
    if ((socket as TLSSocket).alpnProtocol !== "h2") sockets.set(request, socket);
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

/**
 * Makes `fetch` and `WebSocket` use HTTP/1.1. With HTTP/2, requests share a connection, and a timeout does not close it.
 * The existing dispatcher is wrapped instead of replaced, because it has the proxy of `NODE_USE_ENV_PROXY`.
 */
function disableHttp2(): void {
  // Node loads its undici, which creates the dispatcher, when one of its classes is first read.
  Reflect.get(globalThis, "Response");
  const dispatcher = Reflect.get(globalThis, DISPATCHER) as Dispatcher | undefined;
  // Another major version of undici uses another property, which must not stop the program.
  if (dispatcher === undefined) return;
  const http1 = { allowH2: false };
  const wrapped = dispatcher.compose((dispatch) => (options, handler) => dispatch({ ...options, ...http1 }, handler));
  Reflect.set(globalThis, DISPATCHER, wrapped);
}
