import { metricsClass } from "../../runtime/metrics/metricsClass";
import { SITE_METRICS } from "./declared/metrics";

/** The supervisor's own metrics. */
export class SiteMetrics extends metricsClass(SITE_METRICS) {}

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
