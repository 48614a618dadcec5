import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { SEAT_PROOF_HEADER } from "../../../protocol/api/seats";
import { TOKEN_PARAMETER } from "../../../protocol/api/tokens";
import type { Client } from "../../../runtime/http/client";
import { ClientCounter } from "../../../runtime/http/clientLimits";
import { HttpError } from "../../../runtime/http/httpError";
import { MAX_REQUEST_BYTES } from "../sequencer/api/requestMessages";
import type { ForwardedRequest, ForwardedResponse } from "../sequencer/api/router";
import { enableCors } from "../sequencer/api/cors";
import { MAX_SEAT_BYTES, restrictSeats, senderOf } from "../sequencer/api/seatLane";
import { isSeat } from "../sequencer/quotas/source";

/** A request costs one unit, plus one unit for every `UNIT_BYTES` bytes in its body. */
const UNIT_BYTES = 4_096;
/** Maximum request units that may be waiting for the L2 thread's response (128 MB). The seat lane has as many again. */
const MAX_WAITING = 32_768;
const CLIENT_CAPACITY = { perClient: 1_024, perAddress: 4_096 };
const SEAT_CAPACITY = { perClient: 8, perAddress: Infinity };

/**
 * Adds routes that forward all sequencer requests to the L2 thread as messages. A proxy to a loopback port would need a
 * second HTTP parser, with which a client could hide one request in another's body and claim any IP address.
 * @param ask Sends a request to the thread. Rejects if the thread has exited.
 */
export function forwardRequests(
  api: FastifyInstance,
  ask: (request: ForwardedRequest) => Promise<ForwardedResponse>,
): void {
  const clients = new ClientCounter(CLIENT_CAPACITY);
  const seats = new ClientCounter(SEAT_CAPACITY);
  const handler = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const sender = senderOf(request);
    const url = withoutToken(request.url);
    // Copy the body. A small Buffer is a slice of a shared pool, and a message would clone the whole pool.
    const body = request.body === undefined ? undefined : new Uint8Array(request.body as Buffer);
    const method = request.method as ForwardedRequest["method"];
    const bytes = body?.length ?? 0;
    if (isSeat(sender.id) && bytes > MAX_SEAT_BYTES) {
      throw new HttpError(413, "OVERSIZED", `A request with a seat token can have at most ${MAX_SEAT_BYTES} bytes.`);
    }
    const contentType = request.headers["content-type"];
    const seatProof = request.headers[SEAT_PROOF_HEADER]?.toString();
    const done = countWaiting(isSeat(sender.id) ? seats : clients, sender, 1 + Math.floor(bytes / UNIT_BYTES));
    const response = await ask({ method, url, sender, contentType, seatProof, body }).catch(restarting).finally(done);
    return reply.status(response.status).type("application/json; charset=utf-8").send(response.body);
  };
  enableCors(api);
  restrictSeats(api);
  void api.register(async (own) => {
    own.removeAllContentTypeParsers();
    own.addContentTypeParser("*", { parseAs: "buffer" }, (_request, body, done) => done(null, body));
    for (const url of ["/rollup", "/rollup/*"]) {
      own.route({ method: ["GET", "HEAD", "POST", "OPTIONS"], url, bodyLimit: MAX_REQUEST_BYTES, handler });
    }
  });
}

function restarting(): never {
  throw new HttpError(503, "BUSY", "The sequencer is restarting. Send the same request again in a few seconds.");
}

/** Removes the token parameter from a URL, because routes reject parameters that they do not know. */
function withoutToken(url: string): string {
  const at = url.indexOf("?");
  if (at < 0) return url;
  const parameters = url.slice(at + 1).split("&");
  const others = parameters.filter((each) => !each.startsWith(`${TOKEN_PARAMETER}=`));
  return others.length === 0 ? url.slice(0, at) : `${url.slice(0, at)}?${others.join("&")}`;
}

/**
 * Counts a request as waiting for the L2 thread until the returned function is called. A request counts until the
 * thread responds, even if its client disconnects.
 * @throws An `HttpError` if too many requests are waiting.
 */
function countWaiting(waiting: ClientCounter, sender: Client, units: number): () => void {
  if (waiting.total + units > MAX_WAITING) {
    throw new HttpError(503, "BUSY", "Too many requests are pending. Try again shortly.");
  }
  const done = waiting.acquire(sender, units);
  if (done !== undefined) return done;
  throw new HttpError(429, "TOO_MANY_REQUESTS", "Too many of your requests are pending. Wait for their responses.");
}
