import type { FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { HostedGame } from "../../protocol/api/hostedGames";
import type { Client } from "../../runtime/http/client";
import { fetchFor } from "../../runtime/http/fetchFor";
import { createHttpApi } from "../../runtime/http/httpApi";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { HttpError } from "../../runtime/http/httpError";
import { listen, type Listening } from "../../runtime/http/listen";
import { RateLimit } from "../../runtime/http/rateLimit";
import { untilAborted, type Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { openEngine } from "../../runtime/sql/openEngine";
import { systemClock } from "../../runtime/systemClock";
import { ask, type ServerError } from "../../sdk/site/server";
import { SecretBox } from "../secrets/secretBox";
import type { IdentityConfig } from "./identityConfig";
import { addIdentityRoutes, type RouteDeps } from "./identityRoutes";
import { Logins } from "./logins";
import { openIdProvider } from "./openIdProvider";
import { Records, sweep, type IdentityTables } from "./records";
import { openSecrets } from "./secrets";
import { Upstreams } from "./upstreams";

/** Maximum number of entries in all audit logs together. */
const MAX_ENTRIES = 1_000_000;
const SWEEPS_PER_SECOND = 1 / 60;
const CACHED_ORIGINS = 8;

/**
 * Starts the OpenID provider. Its libraries are loaded lazily, on the first request. Throws CONFIG_INVALID if the
 * configuration cannot be used.
 */
export async function startIdentity(
  config: IdentityConfig & Listening,
  log: Log,
  clock: Clock = systemClock,
): Promise<Started> {
  const upstreams = new Upstreams(config, clock, log);
  const engine = openEngine<IdentityTables>(config.store, (error) => log.warn({ error }, "store connection failed"));
  const app = createHttpApi(config.proxies, log, config.tokenSecretFile);
  serveMetrics(app);
  const closables = [
    { name: "identity", close: () => app.close() },
    { name: "store", close: () => engine.close() },
  ];
  try {
    const secrets = await openSecrets(engine, new SecretBox(config.secretsKeyFile));
    const redirectsOf = redirectsAt(config.files);
    const issuers = new LRUCache<string, Awaited<ReturnType<RouteDeps["issuerOf"]>>>({
      max: CACHED_ORIGINS,
      async fetchMethod(origin) {
        const records = new Records(engine.db, origin, clock);
        const provider = await openIdProvider(origin, { records, secrets, log, redirectsOf });
        const logins = new Logins({ origin, chainId: config.chainId, provider, upstreams, records, secrets, clock });
        return { provider, logins };
      },
    });
    const sweeps = new RateLimit(SWEEPS_PER_SECOND, 1, clock);
    app.get("/health", async () => ({ alive: true }));
    addIdentityRoutes(app, {
      upstreams,
      clock,
      issuerOf(request, beforeNew) {
        const origin = config.origin ?? originOf(request);
        if (!issuers.has(origin)) beforeNew();
        return issuers.forceFetch(origin);
      },
      beforeWrite: async () => (sweeps.allows("") ? sweep(engine.db, clock.now(), MAX_ENTRIES) : undefined),
    });
    const address = await listen(app, config, "identity.port");
    return { address, parts: [untilAborted], closables };
  } catch (error) {
    for (const { close } of closables) await close();
    throw error;
  }
}

/**
 * Derives the origin from a request's `Host` header. The scheme is always HTTPS, except for plain HTTP requests to
 * `localhost` or `127.0.0.1`.
 */
function originOf({ host, protocol }: FastifyRequest): string {
  const isPlain = protocol === "http" && /^(localhost|127\.0\.0\.1)(:|$)/.test(host);
  const url = /^[\w.:-]{1,200}$/.test(host) ? URL.parse(`${isPlain ? "http" : "https"}://${host}`) : null;
  if (url === null) throw new HttpError(400, "BAD_REQUEST", "The Host header does not contain a valid host name.");
  return url.origin;
}

const redirectsAt =
  (origin: string) =>
  (game: number, visitor: Client): Promise<readonly string[]> =>
    ask<HostedGame>({ origin, fetcher: fetchFor(visitor) }, `/games/${game}`).then(
      ({ manifest }) => manifest.redirects ?? [],
      (error: ServerError) => (error.code === "UNKNOWN" ? [] : Promise.reject(error)),
    );
