import type { MetricSet } from "../../../runtime/declared/metrics";

/** The supervisor's own metrics. */
export const SITE_METRICS = {
  ready: {
    name: "site_service_ready",
    kind: "gauge",
    labels: ["service"],
    description: "1 if the service is ready",
  },
  restarts: {
    name: "site_service_restarts_total",
    kind: "counter",
    labels: ["service"],
    description: "Restarts",
  },
} as const satisfies MetricSet;
