import type { MetricSet } from "../../runtime/declared/metrics";

/** The metrics that the reverse proxy serves in addition to HAProxy's own. */
export const PROXY_METRICS = {
  expiry: {
    name: "proxy_certificate_expiry_timestamp_seconds",
    kind: "gauge",
    labels: ["domain"],
    description: "Unix time at which the TLS certificate that is served for a domain expires, or 0 if it has none",
  },
} as const satisfies MetricSet;
