import { setTimeout as delay } from "node:timers/promises";
import type { FastifyInstance } from "fastify";
import { verifiedToken, type Client } from "../../../runtime/http/client";
import { RateLimit } from "../../../runtime/http/rateLimit";
import { SocketServer, type SocketLane } from "../../../runtime/http/socketServer";
import type { Clock } from "../../../runtime/ports";
import { SOCKET } from "../sequencer/api/requestMessages";
import type { ForwardedRequest, ForwardedResponse } from "../sequencer/api/router";
import { MAX_SEAT_BYTES, seatOf } from "../sequencer/api/seatLane";
import { isSeat } from "../sequencer/quotas/source";
import { forwardRequests } from "./forwardRequests";
import type { Layer2Thread } from "./layer2Thread";
import { PublicQueue } from "./publicQueue";

/** The rate limit of one seat, for its HTTP requests and WebSocket messages together. */
const SEAT_PER_SECOND = 20;
/** The burst size of a seat's rate limit. */
const SEAT_BURST = 40;
/** What a request costs its seat if the thread answers `WRONG_SEAT`. This keeps the tokens of past games cheap. */
const WRONG_SEAT_COST = 2 * SEAT_BURST;
/** The maximum number of WebSockets of one seat. */
const SOCKETS_PER_SEAT = 4;
/** The unsent bytes that one seat's WebSocket may hold, which is enough for many copies of a table. */
const MAX_SEAT_BUFFERED = 32_768;
/** A client pings after five idle seconds, or after a minute in a browser tab that is hidden. */
const MAX_SEAT_IDLE_MS = 120_000;

const SEAT_RATE_LIMITED: ForwardedResponse = {
  status: 429,
  body: JSON.stringify({ error: "RATE_LIMITED", message: "This seat has sent too many requests. Try again shortly." }),
};

/**
 * Passes the requests and WebSocket messages of clients to the sequencer. Those with a seat token go straight to the L2
 * thread, within the seat's own rate limit. All others wait in a `PublicQueue`.
 */
export function forwardClients(
  app: FastifyInstance,
  thread: Pick<Layer2Thread, "ask" | "link">,
  { proxies, seatSockets }: { readonly proxies: readonly string[]; readonly seatSockets: number },
  clock: Pick<Clock, "monotonic">,
): SocketServer {
  const queue = new PublicQueue(() => thread.ask("catchUp"));
  const seatRate = new RateLimit(SEAT_PER_SECOND, SEAT_BURST, clock);
  const ask = async (request: ForwardedRequest): Promise<ForwardedResponse> => {
    const { sender } = request;
    const send = (): Promise<ForwardedResponse> => thread.ask("request", request);
    if (!isSeat(sender.id)) return queue.pass(sender, request.body?.length ?? 0, send);
    const response = seatRate.allows(sender.id) ? await send() : SEAT_RATE_LIMITED;
    if (response.status === 403) seatRate.charge(sender.id, WRONG_SEAT_COST);
    return response;
  };
  const received = async (connection: number, sender: Client, text: string): Promise<void> => {
    const send = (): Promise<void> => thread.ask("socketMessage", connection, sender, text);
    if (!isSeat(sender.id)) return queue.pass(sender, text.length, send);
    const headers = { authorization: `Bearer ${sender.token}` };
    if (verifiedToken(app.server, { headers }) === undefined) throw new Error("the seat token has expired");
    // The socket is not read in the meantime, so a flood waits on its own connection.
    if (!seatRate.allows(sender.id)) await delay((1_000 * SOCKETS_PER_SEAT) / SEAT_PER_SECOND);
    return send();
  };
  const lane: SocketLane = {
    identify: (request, client) => seatOf(app.server, request, client),
    maxBytes: MAX_SEAT_BYTES,
    maxConnections: seatSockets,
    setting: "sequencer.seatSockets",
    perClient: SOCKETS_PER_SEAT,
    maxBuffered: MAX_SEAT_BUFFERED,
    maxIdleMs: MAX_SEAT_IDLE_MS,
  };
  forwardRequests(app, ask);
  const closed = (connection: number): void => thread.link?.tell("socketClosed", connection);
  const sockets = new SocketServer(app.server, { ...SOCKET, proxies, lane }, { received, closed });
  app.addHook("preClose", async () => sockets.close());
  return sockets;
}
