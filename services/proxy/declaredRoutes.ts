import type { Routes } from "../../runtime/declared/routes";

/** The routes of the reverse proxy's metrics port. */
export const PROXY_ROUTES: Routes = {
  "GET /health": "Responds with 200 while the process is running.",
  "GET /metrics": "Returns the proxy's own metrics and those of HAProxy's built-in exporter.",
};
