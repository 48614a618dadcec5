import type { FastifyInstance, FastifyRequest } from "fastify";
import { Counter, Histogram, Registry, collectDefaultMetrics } from "prom-client";

/** Buckets of request latency, in seconds. */
const LATENCY_BUCKETS = [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10];
/** The `route` label of requests that match no route. Their URLs are not used, because a client chooses them. */
const UNMATCHED = "unmatched";
const FORWARDING_HEADERS = ["x-forwarded-for", "forwarded", "x-real-ip"];

/** The request counts, errors and latencies of an HTTP server. */
export class HttpMetrics {
  private readonly requests: Counter<"route" | "status">;
  private readonly latency: Histogram<"route">;

  constructor(readonly registry = new Registry()) {
    this.requests = new Counter({
      name: "http_requests_total",
      help: "HTTP requests by route and response status",
      labelNames: ["route", "status"],
      registers: [registry],
    });
    this.latency = new Histogram({
      name: "http_request_duration_seconds",
      help: "Time from receiving an HTTP request until its response has been sent",
      labelNames: ["route"],
      buckets: LATENCY_BUCKETS,
      registers: [registry],
    });
  }

  /** Records every request that a server answers. */
  observe(app: FastifyInstance): void {
    app.addHook("onResponse", async (request, reply) => {
      const route = request.routeOptions.url ?? UNMATCHED;
      this.requests.inc({ route, status: reply.statusCode });
      this.latency.observe({ route }, reply.elapsedTime / 1_000);
    });
  }
}

/**
 * Records a service's requests, and serves them at `/metrics` together with the process's CPU and memory usage. The
 * route responds only to direct requests from this machine, because the same port may be open to the public.
 * @returns The registry that is served, to which the service can add its own metrics.
 */
export function serveMetrics(app: FastifyInstance): Registry {
  const metrics = new HttpMetrics();
  const { registry } = metrics;
  let hasProcessMetrics = false;
  metrics.observe(app);
  app.get("/metrics", async (request, reply) => {
    if (!isLocal(request)) return reply.callNotFound();
    // Watching the event loop costs CPU time, so it starts only when something collects the metrics.
    if (!hasProcessMetrics) collectDefaultMetrics({ register: registry });
    hasProcessMetrics = true;
    return reply.type(registry.contentType).send(await registry.metrics());
  });
  return registry;
}

const isLocal = ({ socket, headers }: FastifyRequest): boolean =>
  socket.remoteAddress === socket.localAddress && !FORWARDING_HEADERS.some((name) => name in headers);
