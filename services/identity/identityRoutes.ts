import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import { IDENTITY_PATH, PROVIDERS } from "../../protocol/api/identity";
import { clientOf } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { parseRequest, rateLimited } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { Logins } from "./logins";
import type { OpenIdProvider } from "./openIdProvider";
import type { Upstreams } from "./upstreams";

/** Rate limit on the requests that store data or contact an identity provider. */
const WRITES = { perSecond: 1 / 30, burst: 120, clientsPerAddress: 8 } as const;
const LIMITS = { bodyLimit: 8_192 } as const;
const DISCOVERY = "/.well-known/openid-configuration";

const query = z.string().max(2_048);
const provider = z.enum(PROVIDERS);
const proof = z.object({ address: z.string(), signature: z.string(), nonce: z.string(), issuedAt: z.int() });
const response = z.object({ provider, flow: z.string().length(64), response: z.string() });
const loginBody = z.union(
  [z.object({ query, proof }), z.object({ query, bound: response })],
  "expected query and a proof",
);
const accountBody = z.object({
  proof,
  end: z.string().optional(),
  bind: response.optional(),
  unbind: provider.optional(),
});

export interface RouteDeps {
  /**
   * Returns the OpenID provider and the login service for the origin that a request was sent to. If they are not
   * cached, `beforeNew` is called before they are created.
   */
  readonly issuerOf: (
    request: FastifyRequest,
    beforeNew: () => void,
  ) => Promise<{ readonly provider: OpenIdProvider; readonly logins: Logins }>;
  readonly upstreams: Upstreams;
  /** Called before each request that may store something. */
  readonly beforeWrite: () => Promise<void>;
  readonly clock: Clock;
}

/**
 * Registers the identity service's routes, which all respond with JSON. See
 * docs/specification/services/identity.md#http-api.
 */
export function addIdentityRoutes(app: FastifyInstance, deps: RouteDeps): void {
  const { upstreams, beforeWrite, clock } = deps;
  const writes = new ClientRateLimit(WRITES, clock);
  const count = (request: FastifyRequest): void => {
    if (!writes.allows(clientOf(request))) throw rateLimited();
  };
  const countWrite = (request: FastifyRequest): Promise<void> => {
    count(request);
    return beforeWrite();
  };
  // An attacker can send a new Host header with every request, so a new issuer counts as a write.
  const issuerOf = (request: FastifyRequest) => deps.issuerOf(request, () => count(request));
  const post = <Body extends z.ZodType>(
    name: string,
    schema: Body,
    work: (body: z.output<Body>, logins: Logins, request: FastifyRequest) => Promise<object>,
  ): void =>
    void app.post(`${IDENTITY_PATH}/${name}`, LIMITS, async (request) =>
      work(parseRequest(schema, request.body), (await issuerOf(request)).logins, request),
    );

  post("challenge", z.object({ query: query.optional() }), (body, logins, request) =>
    logins.greet(clientOf(request), body.query),
  );
  post("provider", z.object({ provider }), async (body, _logins, request) => {
    count(request);
    return upstreams.begin(body.provider);
  });
  post("login", loginBody, async (body, logins, request) => {
    await countWrite(request);
    const client = clientOf(request);
    const redirect =
      "proof" in body
        ? logins.byKey(client, body.query, body.proof)
        : logins.byProvider(client, body.query, body.bound);
    return { redirect: await redirect };
  });
  post("account", accountBody, async (body, logins, request) => {
    // Only linking counts as a write, so others on the same IP address cannot block a logout or an unlink.
    if (body.bind !== undefined) await countWrite(request);
    return logins.account(clientOf(request), body.proof, body);
  });

  app.addContentTypeParser("application/x-www-form-urlencoded", { parseAs: "string" }, (_request, body, done) =>
    done(null, body),
  );
  const standard = [
    ["GET", DISCOVERY],
    ["GET", "/jwks"],
    ["POST", "/token"],
    ["GET", "/userinfo"],
    ["POST", "/userinfo"],
  ] as const;
  for (const [method, path] of standard) {
    const url = IDENTITY_PATH + path;
    app[method === "GET" ? "get" : "post"](url, LIMITS, async (request, reply) => {
      const { "content-type": type, authorization } = request.headers;
      const given = await (
        await issuerOf(request)
      ).provider.call(clientOf(request), {
        method,
        url: path === DISCOVERY ? path : url,
        headers: { ...(type && { "content-type": type }), ...(authorization && { authorization }) },
        ...(typeof request.body === "string" && { payload: request.body }),
      });
      // The login portal is a web app page that cannot post a form to a game, so only `query` is supported.
      const modes = path === DISCOVERY && { response_modes_supported: ["query"] };
      return reply.status(given.statusCode).send({ ...given.json<object>(), ...modes });
    });
  }
}
