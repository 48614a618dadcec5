import type { IncomingHttpHeaders } from "node:http";
import { pipeline, type Readable } from "node:stream";
import { createGzip } from "node:zlib";
import httpProxy, { type FastifyHttpProxyOptions } from "@fastify/http-proxy";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { TOKEN_PARAMETER } from "../../protocol/api/tokens";
import { anonymousClient, clientOf, headersFor } from "../../runtime/http/client";
import { HttpError, sendHttpError } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { limitConnectionReuse } from "../../sdk/transport/connectionReuse";

/** Maximum number of connections to an upstream server. Each of the indexer's event streams holds one open. */
const CONNECTIONS = 1_024;
const WARNINGS_PER_SECOND = 0.1;
/** Highest valid HTTP status code. The proxy library reports a higher one as an error itself. */
const LAST_STATUS = 599;

/**
 * The only request headers that are forwarded, so that a visitor's cookies and credentials never leave this process.
 * Without `seat-proof`, a receipt has no seat token, which would be useless on a site without a seat lane.
 */
const REQUEST_HEADERS = ["content-type", "content-length", "if-none-match", "last-event-id"];

/** Matches a token in a query string, with the separator that follows it. Every JSON Web Token starts with `ey`. */
const TOKEN_IN_QUERY = new RegExp(`(?<=[?&])${TOKEN_PARAMETER}=ey[^&]*&?`, "g");

/**
 * Status codes that are passed on, which exclude redirects. A 401 makes no browser prompt for a password, because the
 * `WWW-Authenticate` header is never passed on.
 */
const WITH_BODY = [200, 400, 401, 404, 409, 413, 415, 422, 429, 500, 503];
const WITHOUT_BODY = [204, 304];

/**
 * The allowed content types, none of which a browser executes. Each has its `Content-Disposition` and the file
 * extension for a saved copy.
 */
const TYPES = new Map([
  ["application/json", { disposition: "inline", extension: "json" }],
  ["application/nostr+json", { disposition: "inline", extension: "json" }],
  ["text/event-stream", { disposition: "inline", extension: "txt" }],
  ["text/csv", { disposition: "attachment", extension: "csv" }],
]);

/** Response headers that are passed on if their value matches the pattern. */
const RESPONSE_HEADERS = Object.entries({
  etag: /^(W\/)?"[\w.-]{0,4096}"$/,
  "retry-after": /^\d{1,4}$/,
  link: /^<\?[\w=&%]*>; rel="next"$/,
  "access-control-allow-origin": /^\*$/,
  "access-control-allow-headers": /^((\*|authorization|content-type|seat-proof)(, ?|$)){1,3}$/,
  "access-control-allow-methods": /^\*$/,
});

/** A response from an upstream server. */
interface UpstreamResponse {
  readonly statusCode: number;
  readonly headers: IncomingHttpHeaders;
  readonly stream: Readable;
}

interface ForwardOptions {
  readonly clock: Pick<Clock, "monotonic">;
  readonly log: Log;
  /** If true, the upstream server also receives the client's token. Set it only for this site's own services. */
  readonly passesToken?: boolean;
}

/**
 * Forwards all requests under `prefix` to an untrusted upstream server, together with the client's IP address.
 *
 * The web app's origin stores players' keys, so an upstream server must not be able to serve active content on it. Each
 * response is therefore rebuilt from allowlists, and one with a disallowed status or content type becomes a 502
 * `UPSTREAM_UNAVAILABLE`. Only one of the site's own services (`passesToken`) receives the client's token, and may ask for
 * one.
 *
 * Restricting the web app's `script-src` to `/assets/` instead would need the public host name, which a reverse proxy
 * may rewrite.
 */
export async function forward(
  app: FastifyInstance,
  prefix: string,
  upstream: string,
  { clock, log, passesToken }: ForwardOptions,
): Promise<void> {
  limitConnectionReuse();
  const warnings = new RateLimit(WARNINGS_PER_SECOND, 1, clock);
  const fail = (reply: FastifyReply, fault: string): void => {
    const message = `The server behind ${prefix} ${fault}. Try again later.`;
    void sendHttpError(reply, new HttpError(502, "UPSTREAM_UNAVAILABLE", message));
  };
  const response = (reply: FastifyReply, { statusCode: status, headers, stream }: UpstreamResponse): void => {
    const built = status === 401 && passesToken !== true ? undefined : headersOf(status, headers, reply.request.url);
    if (built !== undefined && WITH_BODY.includes(status)) {
      if (!isCompressed(reply.request, built)) return void reply.headers(built).send(stream);
      const encoded = { ...built, "content-encoding": "gzip", vary: "accept-encoding" };
      return void reply.headers(encoded).send(pipeline(stream, createGzip(), () => undefined));
    }
    stream.on("error", () => undefined).destroy();
    if (built !== undefined) return void reply.headers(built).send();
    if (warnings.allows(prefix)) {
      const fields = { prefix, status, type: `${headers["content-type"]}`.slice(0, 100) };
      log.warn(fields, "upstream response rejected, check the upstream server and its URL");
    }
    if (status <= LAST_STATUS) fail(reply, "returned a response that is not allowed");
  };
  await proxyBytes(app, {
    upstream,
    prefix,
    rewritePrefix: prefix,
    httpMethods: ["GET", "HEAD", "POST", "OPTIONS"],
    undici: { connections: CONNECTIONS, allowH2: false },
    // The library's rewriting throws an uncaught error if a response has two `Location` headers.
    internalRewriteLocationHeader: false,
    preHandler(request, _reply, done) {
      // `clientOf` remembers its result, so the client stays known after the token is removed from the URL.
      clientOf(request);
      request.raw.url = request.url.replace(TOKEN_IN_QUERY, "");
      done();
    },
    replyOptions: {
      rewriteRequestHeaders: (request, headers) => ({
        ...Object.fromEntries(Object.entries(headers).filter(([name]) => REQUEST_HEADERS.includes(name))),
        ...headersFor(passesToken ? clientOf(request as FastifyRequest) : anonymousClient(request.ip)),
      }),
      // By default, the proxy would retry a GET up to ten times after a 503 response.
      retryDelay: () => null,
      rewriteHeaders: () => ({}),
      onResponse: (_request, reply, given) => response(reply as FastifyReply, given as unknown as UpstreamResponse),
      onError: (reply) => fail(reply as FastifyReply, "is unavailable"),
    },
  });
}

/**
 * Registers a proxy that passes request bodies on as bytes. Parsing them would cost this process time before the
 * upstream server can apply its limits. They are buffered, because slow senders would occupy all upstream connections.
 */
async function proxyBytes(app: FastifyInstance, options: FastifyHttpProxyOptions): Promise<void> {
  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", { parseAs: "buffer" }, (_request, body, done) => done(null, body));
    await scope.register(httpProxy, {
      ...options,
      proxyPayloads: false,
      // Without an explicit content type, the library would encode the bytes as JSON.
      handler({ body, headers }, reply, destination, given) {
        const contentType = headers["content-type"] ?? "application/octet-stream";
        return reply.from(destination, body === undefined ? given : { ...given, body, contentType });
      },
    });
  });
}

/**
 * Returns true if a response should be gzipped. This applies to the indexer's JSON, whose lists shrink to a fifth of
 * their size. The other servers' responses are short.
 */
const isCompressed = (request: FastifyRequest, built: Record<string, string>): boolean =>
  /^\/(api|openapi)\b/.test(request.url) &&
  acceptsGzip(request) &&
  built["content-type"]?.startsWith("application/json") === true;

/**
 * Builds the response headers for a request to `url`. Returns undefined if the upstream status or content type is not
 * allowed.
 */
function headersOf(status: number, given: IncomingHttpHeaders, url: string): Record<string, string> | undefined {
  const passed = RESPONSE_HEADERS.filter(([name, allowed]) => allowed.test(`${given[name]}`));
  const headers = {
    ...Object.fromEntries(passed.map(([name]) => [name, `${given[name]}`])),
    "content-security-policy": "sandbox; default-src 'none'; frame-ancestors 'none'",
    "cache-control": given.etag === undefined ? "no-store" : "no-cache",
  };
  if (WITHOUT_BODY.includes(status)) return headers;
  const type = `${given["content-type"]}`.replace(/\s*;.*/, "").toLowerCase();
  const shown = TYPES.get(type);
  if (shown === undefined || !WITH_BODY.includes(status)) return undefined;
  // Set a file name, or a browser would take it from the link, whose author could choose the extension.
  const [, name = "response"] = /^[^?]*\/(\w{1,32})(?:\.json)?(?:\?|$)/.exec(url) ?? [];
  return {
    ...headers,
    "content-type": `${type}; charset=utf-8`,
    "content-disposition": `${shown.disposition}; filename="${name}.${shown.extension}"`,
  };
}

export const acceptsGzip = ({ headers }: FastifyRequest): boolean =>
  /\bgzip\b(?!;)/.test(`${headers["accept-encoding"]}`);
