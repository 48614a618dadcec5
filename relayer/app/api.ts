import type { FastifyInstance } from "fastify";
import { createHttpApi } from "../../runtime/http/httpApi";
import { serializePipelinedRequests } from "../../runtime/http/pipelining";
import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import type { ReadinessReport } from "../../runtime/metrics/readiness";

export interface ApiDeps {
  readonly metrics: Metrics;
  readonly readiness: () => Promise<ReadinessReport>;
  readonly log: Log;
  /** Trusted reverse proxies. */
  readonly proxies?: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
  /** Functions that register the HTTP routes of the relayer's roles. */
  readonly routes?: readonly ((api: FastifyInstance) => void)[];
}

/**
 * Builds the relayer's HTTP API, which consists of each role's routes and the health, readiness and metrics endpoints.
 * The caller must start listening.
 */
export function buildApi(deps: ApiDeps): FastifyInstance {
  const { metrics, readiness, log, proxies = [], tokenSecretFile, routes = [] } = deps;
  const api = createHttpApi(proxies, log, tokenSecretFile);
  serializePipelinedRequests(api);
  metrics.http.observe(api);
  for (const add of routes) add(api);

  api.get("/health", async () => ({ alive: true }));

  api.get("/ready", async (_request, reply) => {
    const report = await readiness();
    return reply.status(report.ready ? 200 : 503).send(report);
  });

  api.get("/metrics", async (_request, reply) =>
    reply.type(metrics.registry.contentType).send(await metrics.registry.metrics()),
  );

  return api;
}
