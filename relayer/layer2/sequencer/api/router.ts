import findMyWay from "find-my-way";
import type { Client } from "../../../../runtime/http/client";
import { HttpError, httpErrorOf, notFound, type ErrorLog } from "../../../../runtime/http/httpError";

/** An HTTP request that the main thread has received completely. It is plain data, so it can be sent to a thread. */
export interface ForwardedRequest {
  readonly method: "GET" | "HEAD" | "POST";
  /** The path and the query, without the token parameter. */
  readonly url: string;
  /** The sender. Its `id` is the subject of its client token or seat token, which the main thread has verified. */
  readonly sender: Client;
  readonly contentType: string | undefined;
  /** The value of `SEAT_PROOF_HEADER`. */
  readonly seatProof?: string | undefined;
  readonly body: Uint8Array | undefined;
}

export interface ForwardedResponse {
  readonly status: number;
  /** JSON text. */
  readonly body: string;
}

/** What a route is given. Only `sender` has been validated. */
export interface RouteRequest extends Pick<ForwardedRequest, "sender" | "seatProof"> {
  readonly params: unknown;
  readonly query: unknown;
  /** The parsed JSON, or the bytes if the content type is `application/octet-stream`. */
  readonly body: unknown;
}

/** Returns the JSON value of a successful response, or a promise for it. It throws an `HttpError` to reject. */
export type Handler = (request: RouteRequest) => unknown;

interface Route {
  readonly handler: Handler;
  readonly maxBytes: number;
}

/** A page on another origin sends JSON as plain text, which needs no preflight request. */
const JSON_TYPES = ["application/json", "text/plain"];
const BYTES_TYPE = "application/octet-stream";

/** The sequencer's routes. They run in the L2 thread, which has no HTTP server of its own. */
export class Router {
  private readonly routes = findMyWay();

  /** @param log Receives the errors that result in a 500 response. */
  constructor(private readonly log: ErrorLog) {}

  /** Adds a route for GET and HEAD requests. A part of the path such as `:index` is a parameter. */
  get(path: string, handler: Handler): void {
    this.routes.on(["GET", "HEAD"], path, () => undefined, { handler, maxBytes: 0 } satisfies Route);
  }

  /** Adds a route for POST requests whose bodies have at most `maxBytes` bytes. */
  post(path: string, maxBytes: number, handler: Handler): void {
    this.routes.on("POST", path, () => undefined, { handler, maxBytes } satisfies Route);
  }

  /** Runs the route of a request. It never rejects. */
  async respond(request: ForwardedRequest): Promise<ForwardedResponse> {
    const { method, url, sender, seatProof } = request;
    try {
      const found = this.routes.find(method, url);
      const route = found?.store as Route | null | undefined;
      if (!found || !route) throw notFound("NOT_FOUND", `No route matches ${method} ${url}`);
      const body = parseBody(request, route.maxBytes);
      const value = await route.handler({ sender, seatProof, params: found.params, query: found.searchParams, body });
      return { status: 200, body: JSON.stringify(value) };
    } catch (cause) {
      const error = httpErrorOf(cause, this.log);
      return { status: error.status, body: JSON.stringify(error.body) };
    }
  }
}

function parseBody({ body, contentType = "" }: ForwardedRequest, maxBytes: number): unknown {
  if (body === undefined) return undefined;
  if (body.length > maxBytes) throw new HttpError(413, "BAD_REQUEST", `The body can have at most ${maxBytes} bytes.`);
  const [type = ""] = contentType.toLowerCase().split(/[\s;]/, 1);
  if (type === BYTES_TYPE) return body;
  if (!JSON_TYPES.includes(type)) {
    throw new HttpError(415, "BAD_REQUEST", `Expected the content type application/json or ${BYTES_TYPE}.`);
  }
  try {
    return JSON.parse(Buffer.from(body).toString());
  } catch {
    throw new HttpError(400, "BAD_REQUEST", "The body is not valid JSON.");
  }
}
