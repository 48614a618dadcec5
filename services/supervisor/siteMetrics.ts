import { Counter, Gauge, Registry } from "prom-client";

/** The supervisor's own metrics. */
export class SiteMetrics {
  readonly registry = new Registry();
  private readonly common = { labelNames: ["service"], registers: [this.registry] };
  readonly ready = new Gauge({ name: "site_service_ready", help: "1 if the service is ready", ...this.common });
  readonly restarts = new Counter({ name: "site_service_restarts_total", help: "Restarts", ...this.common });
}

/** Merges the services' metrics in Prometheus text format, and adds a `service` label to each sample. */
export function mergeMetrics(texts: Iterable<readonly [service: string, text: string]>): string {
  const families = new Map<string, Set<string>>();
  for (const [service, text] of texts) {
    let lines = new Set<string>();
    for (const line of text.split("\n").filter((each) => each !== "")) {
      const [, family] = /^# HELP (\S+)/.exec(line) ?? [];
      if (family !== undefined) lines = families.getOrInsert(family, new Set());
      const labelled = (_: string, name: string, brace?: string): string =>
        `${name}{service="${service}"${brace === undefined ? "}" : ","}`;
      lines.add(line.replace(/^([\w:]+)(\{)?/, labelled));
    }
  }
  return [...families.values()].map((lines) => `${[...lines].join("\n")}\n`).join("");
}
