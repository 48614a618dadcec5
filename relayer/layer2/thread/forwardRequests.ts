import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { clientIp } from "../../../runtime/http/clientIp";
import { HttpError } from "../../../runtime/http/httpError";
import { MAX_REQUEST_BYTES } from "../sequencer/api/requestMessages";
import { enableCors } from "../sequencer/api/cors";

/** A request costs one unit, plus one unit for every `UNIT_BYTES` bytes in its body. */
const UNIT_BYTES = 4_096;
/** Maximum request units that may be waiting for the L2 thread's response, in total (128 MB) and per IP address. */
const MAX_WAITING = 32_768;
const MAX_PER_IP = 1_024;

/** A client's HTTP request with its complete body. `Content-Type` is the only header that is forwarded. */
export interface ForwardedRequest {
  readonly method: "GET" | "HEAD" | "POST" | "OPTIONS";
  readonly url: string;
  /** The client's IP address, as reported by the trusted proxies. */
  readonly ip: string;
  readonly contentType: string | undefined;
  readonly body: Uint8Array | undefined;
}

export interface ForwardedResponse {
  readonly status: number;
  readonly contentType: string | undefined;
  readonly body: string;
}

/**
 * Adds routes that forward all sequencer requests to the L2 thread as messages.
 * @param ask Sends a request to the thread. Rejects if the thread has exited.
 */
export function forwardRequests(
  api: FastifyInstance,
  ask: (request: ForwardedRequest) => Promise<ForwardedResponse>,
): void {
  const waiting = new WaitingRequests();
  const handler = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const { url, ip, headers } = request;
    // Copy the body. A small Buffer is a slice of a shared pool, and a message would clone the whole pool.
    const body = request.body === undefined ? undefined : new Uint8Array(request.body as Buffer);
    const method = request.method as ForwardedRequest["method"];
    const done = waiting.add(clientIp(ip), 1 + Math.floor((body?.length ?? 0) / UNIT_BYTES));
    const response = await ask({ method, url, ip, contentType: headers["content-type"], body })
      .catch(restarting)
      .finally(done);
    if (response.contentType !== undefined) reply.type(response.contentType);
    return reply.status(response.status).send(response.body);
  };
  enableCors(api);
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

/**
 * Limits the number of requests waiting for the L2 thread. A request counts until the thread responds, even if its
 * client disconnects.
 */
class WaitingRequests {
  private readonly byClient = new Map<string, number>();
  private total = 0;

  /**
   * Counts a request as pending until the returned function is called.
   * @throws An `HttpError` if too many requests are pending.
   */
  add(client: string, units: number): () => void {
    if ((this.byClient.get(client) ?? 0) + units > MAX_PER_IP) {
      throw new HttpError(
        429,
        "TOO_MANY_REQUESTS",
        "Too many requests from this IP address are pending. Wait for their responses.",
      );
    }
    if (this.total + units > MAX_WAITING)
      throw new HttpError(503, "BUSY", "Too many requests are pending. Try again shortly.");
    this.count(client, units);
    return () => this.count(client, -units);
  }

  private count(client: string, units: number): void {
    const own = (this.byClient.get(client) ?? 0) + units;
    this.total += units;
    if (own === 0) this.byClient.delete(client);
    else this.byClient.set(client, own);
  }
}
