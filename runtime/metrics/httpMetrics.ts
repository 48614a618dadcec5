import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Server } from "node:http";
import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from "prom-client";
import { socketUsages } from "../http/socketUsage";
import { withBuildInfo } from "./buildInfo";

/** Buckets of request latency, in seconds. */
const LATENCY_BUCKETS = [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10];
/** The `route` label of requests that match no route. Their URLs are not used, because a client chooses them. */
const UNMATCHED = "unmatched";
const FORWARDING_HEADERS = ["x-forwarded-for", "forwarded", "x-real-ip"];
const SOCKET_GAUGES = [
  ["websocket_connections", "open", "Open WebSockets that count against a setting"],
  ["websocket_connections_peak", "peak", "Highest number of those WebSockets since the process started"],
  ["websocket_connections_limit", "limit", "Number of WebSockets that the setting allows"],
] as const;

/** The request counts, errors, latencies and WebSockets of an HTTP server. */
export class HttpMetrics {
  private readonly requests: Counter<"route" | "status">;
  private readonly latency: Histogram<"route">;
  private readonly servers: Server[] = [];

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
    for (const [name, field, help] of SOCKET_GAUGES) {
      const collect = (): void => {
        for (const usage of this.servers.flatMap(socketUsages)) {
          gauge.labels(usage.path, usage.setting).set(usage[field]);
        }
      };
      const gauge = new Gauge({ name, help, labelNames: ["path", "setting"], registers: [registry], collect });
    }
  }

  /** Records every request that a server answers. */
  observe(app: FastifyInstance): void {
    this.servers.push(app.server);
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
 * @param registry A registry with further metrics to serve.
 */
export function serveMetrics(app: FastifyInstance, registry = new Registry()): void {
  const metrics = new HttpMetrics(withBuildInfo(registry));
  let hasProcessMetrics = false;
  metrics.observe(app);
  app.get("/metrics", async (request, reply) => {
    if (!isLocal(request)) return reply.callNotFound();
    // Watching the event loop costs CPU time, so it starts only when something collects the metrics.
    if (!hasProcessMetrics) collectDefaultMetrics({ register: registry });
    hasProcessMetrics = true;
    return reply.type(registry.contentType).send(await registry.metrics());
  });
}

const isLocal = ({ socket, headers }: FastifyRequest): boolean =>
  socket.remoteAddress === socket.localAddress && !FORWARDING_HEADERS.some((name) => name in headers);
