/** `WS` stands for a GET request that opens a WebSocket. */
type Method = "GET" | "POST" | "PUT" | "DELETE" | "WS";

/** The description of each route of a server, in Markdown, by the route's method and path. */
export type Routes = Readonly<Record<`${Method} /${string}`, string>>;

/** The routes of a service that has no readiness check of its own. */
export const SERVICE_ROUTES: Routes = {
  "GET /health": "Responds with 200 while the process is running.",
  "GET /metrics": "Returns the metrics in Prometheus text format, only to direct requests from the same machine.",
};

/** The routes of the relayer's HTTP server, on which the sequencer and the sponsor also run. */
export const READINESS_ROUTES: Routes = {
  "GET /health": "Responds with 200 while the process is running.",
  "GET /ready": "Responds with 200 if the process is ready, and otherwise with 503 and a list of `reasons`.",
  "GET /metrics": "Returns the metrics in Prometheus text format.",
};
