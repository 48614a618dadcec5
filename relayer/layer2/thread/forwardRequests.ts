import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { clientIp } from "../../../runtime/http/clientIp";
import { HttpError } from "../../../runtime/http/httpError";
import { MAX_REQUEST_BYTES } from "../sequencer/api/requestMessages";
import { enableCors } from "../sequencer/api/cors";

/** A request costs one unit, and one more for each of these in its body. */
const UNIT_BYTES = 4_096;
/** Maximum units that wait for the thread's response, in total (128 MB) and per IP address. */
const MAX_WAITING = 32_768;
const MAX_PER_IP = 1_024;

/** A client's request, read to its end. No header but the type of its content is passed on. */
export interface ForwardedRequest {
  readonly method: "GET" | "HEAD" | "POST" | "OPTIONS";
  readonly url: string;
  /** The client's address, as the trusted proxies name it. */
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
 * Adds routes that pass all requests for the sequencer to layer 2's thread, as messages.
 * @param ask Rejects if the thread has ended.
 */
export function forwardRequests(
  api: FastifyInstance,
  ask: (request: ForwardedRequest) => Promise<ForwardedResponse>,
): void {
  const waiting = new WaitingRequests();
  const handler = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const { url, ip, headers } = request;
    // A copy: a message would carry all of the pool that a small Buffer is a part of.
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

/** Bounds the requests that a busy thread has not answered yet. A client that leaves frees nothing before that. */
class WaitingRequests {
  private readonly byClient = new Map<string, number>();
  private total = 0;

  /** Counts a request until the returned function is called; throws an HttpError if too many wait. */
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
