import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Server } from "node:http";
import { Registry, collectDefaultMetrics, type Gauge } from "prom-client";
import { socketUsages } from "../http/socketUsage";
import { withBuildInfo } from "./buildInfo";
import { HTTP_METRICS } from "./declared/server";
import { metricsClass } from "./metricsClass";

/** The `route` label of requests that match no route. Their URLs are not used, because a client chooses them. */
const UNMATCHED = "unmatched";
const FORWARDING_HEADERS = ["x-forwarded-for", "forwarded", "x-real-ip"];

/** The request counts, errors, latencies and WebSockets of an HTTP server. */
export class HttpMetrics extends metricsClass(HTTP_METRICS) {
  private readonly servers: Server[] = [];

  constructor(registry?: Registry) {
    super(registry);
    this.reportSockets(this.sockets, "open");
    this.reportSockets(this.socketsPeak, "peak");
    this.reportSockets(this.socketsLimit, "limit");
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

  /** Sets a gauge to one field of the servers' WebSocket usage whenever prom-client collects it. */
  private reportSockets(gauge: Gauge<"path" | "setting">, field: "open" | "peak" | "limit"): void {
    const collect = (): void => {
      for (const usage of this.servers.flatMap(socketUsages)) gauge.labels(usage.path, usage.setting).set(usage[field]);
    };
    Object.assign(gauge, { collect });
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
