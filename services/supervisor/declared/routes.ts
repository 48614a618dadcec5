import type { Routes } from "../../../runtime/declared/routes";

/** The supervisor's routes. See docs/specification/services/supervisor.md#http-api. */
export const SUPERVISOR_ROUTES: Routes = {
  "GET /health": "Responds with 200 while the supervisor is running.",
  "GET /ready": "Responds with 200 if all services are ready, and otherwise with 503.",
  "GET /metrics": "Returns the metrics of all services in Prometheus text format.",
  "GET /machine":
    "Returns the settings with which this machine was started, so that the site's other machines can compare theirs. " +
    "It has hashes in place of secrets.",
};
