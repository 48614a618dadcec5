import { Gauge, Registry } from "prom-client";

/** The metrics that the reverse proxy serves in addition to HAProxy's own. */
export class ProxyMetrics {
  readonly registry = new Registry();
  readonly expiry = new Gauge({
    name: "proxy_certificate_expiry_timestamp_seconds",
    help: "Unix time at which the TLS certificate that is served for a domain expires, or 0 if it has none",
    labelNames: ["domain"],
    registers: [this.registry],
  });
}
