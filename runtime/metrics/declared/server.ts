import type { MetricSet } from "../../declared/metrics";

/** The metric that identifies the running build. */
export const BUILD_METRICS = {
  build: {
    name: "gamenet_build_info",
    kind: "gauge",
    labels: ["version", "commit"],
    description: "Always 1. Its labels give the version and commit of the running program",
  },
} as const satisfies MetricSet;

/** The request counts, errors, latencies and WebSockets of an HTTP server. */
export const HTTP_METRICS = {
  requests: {
    name: "http_requests_total",
    kind: "counter",
    labels: ["route", "status"],
    description: "HTTP requests by route and response status",
  },
  latency: {
    name: "http_request_duration_seconds",
    kind: "histogram",
    labels: ["route"],
    buckets: [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10],
    description: "Time from receiving an HTTP request until its response has been sent",
  },
  sockets: {
    name: "websocket_connections",
    kind: "gauge",
    labels: ["path", "setting"],
    description: "Open WebSockets that count against a setting",
  },
  socketsPeak: {
    name: "websocket_connections_peak",
    kind: "gauge",
    labels: ["path", "setting"],
    description: "Highest number of those WebSockets since the process started",
  },
  socketsLimit: {
    name: "websocket_connections_limit",
    kind: "gauge",
    labels: ["path", "setting"],
    description: "Number of WebSockets that the setting allows",
  },
} as const satisfies MetricSet;

/** The metrics that the relayer and every service serve. */
export const SERVER_METRICS: readonly MetricSet[] = [BUILD_METRICS, HTTP_METRICS];
