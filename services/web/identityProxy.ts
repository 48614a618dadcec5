import { json } from "node:stream/consumers";
import type { FastifyInstance } from "fastify";
import { IDENTITY_PATH, RETURN_PATH } from "../../protocol/api/identity";
import { anonymousClient, clientOf, headersFor } from "../../runtime/http/client";
import { HttpError } from "../../runtime/http/httpError";
import { siteRequest, type RequestParts } from "../../runtime/http/httpRequest";

const RESPONSE_TIMEOUT_MS = 20_000;
const LIMITS = { bodyLimit: 8_192 } as const;
/** Paths that a game may call from its own origin. */
const STANDARD = ["/.well-known/openid-configuration", "/jwks", "/token", "/userinfo"];
const OF_THE_PORTAL = ["/challenge", "/provider", "/login", "/account"];
const STATUSES = [200, 400, 401, 403, 404, 409, 415, 429, 500, 503];

const HEADERS = {
  "content-type": "application/json; charset=utf-8",
  "content-security-policy": "sandbox; default-src 'none'; frame-ancestors 'none'",
  "cache-control": "no-store",
} as const;
const OPEN = {
  "access-control-allow-origin": "*",
  "access-control-allow-headers": "authorization, content-type",
  "access-control-expose-headers": "www-authenticate",
} as const;

/**
 * Proxies the routes of the `identity` service. Only the status code and the JSON body of its responses are passed on.
 */
export async function addIdentityProxy(app: FastifyInstance, upstream: string): Promise<void> {
  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", { parseAs: "string" }, (_request, body, done) => done(null, body));
    // Apple posts its response. Redirect it into the URL fragment, which the web app reads and no server receives.
    scope.post<{ Body?: string }>(RETURN_PATH, LIMITS, async ({ body }, reply) =>
      reply.redirect(`${RETURN_PATH}#${new URLSearchParams(body)}`, 303),
    );
    for (const path of [...STANDARD, ...OF_THE_PORTAL]) {
      const url = IDENTITY_PATH + path;
      scope.route<{ Body?: string }>({
        ...LIMITS,
        url,
        method: ["GET", "POST", "OPTIONS"],
        async handler(request, reply) {
          const { method, headers, body, ip, host, protocol } = request;
          if (STANDARD.includes(path)) reply.headers(OPEN);
          if (method === "OPTIONS") return reply.status(204).send();
          const passed = ["content-type", "authorization"].flatMap((name) =>
            name in headers ? [[name, `${headers[name]}`]] : [],
          );
          // On the standard paths, the Authorization header belongs to OAuth, so it cannot carry a client token.
          const client = STANDARD.includes(path) ? anonymousClient(ip) : clientOf(request);
          const own = { ...headersFor(client), "x-forwarded-host": host, "x-forwarded-proto": protocol };
          const [status, value] = await askJson(upstream + url, {
            method: method === "POST" ? method : "GET",
            body: body as string | undefined,
            headers: { ...Object.fromEntries(passed), ...own },
          });
          if (status === 401) reply.header("www-authenticate", 'Bearer error="invalid_token"');
          return reply.status(status).headers(HEADERS).send(JSON.stringify(value));
        },
      });
    }
  });
}

async function askJson(url: string, parts: RequestParts): Promise<readonly [status: number, value: unknown]> {
  const response = await siteRequest(new URL(url), AbortSignal.timeout(RESPONSE_TIMEOUT_MS), parts)
    .then(async ({ status, body }) => [status, await json(body)] as const)
    .catch(() => undefined);
  if (response !== undefined && STATUSES.includes(response[0])) return response;
  throw new HttpError(503, "IDENTITY_UNAVAILABLE", "The login server is unavailable. Try again later.");
}
