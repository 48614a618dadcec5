import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Registry } from "prom-client";
import { parse } from "yaml";
import { Metrics } from "../../runtime/metrics/metrics";
import { BotsMetrics } from "../../services/bots/botsMetrics";
import { LiveMetrics } from "../../services/live/liveMetrics";
import { ProxyMetrics } from "../../services/proxy/proxyMetrics";
import { PushMetrics } from "../../services/push/pushMetrics";
import { SiteMetrics } from "../../services/supervisor/siteMetrics";
import { code, fenced, pageOf, type Pages } from "../docs/blocks";

interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels: { readonly severity: string };
  readonly annotations: { readonly summary: string; readonly runbook: string };
}

function metricList(registry: Registry): string {
  return registry
    .getMetricsAsArray()
    .sort((a, b) => a.name.localeCompare(b.name, "en"))
    .map((metric) => {
      const { name, help, type, labelNames = [] } = metric as typeof metric & { readonly labelNames?: string[] };
      const labels = labelNames.length === 0 ? "" : ` Labels: ${labelNames.map(code).join(", ")}.`;
      return `- ${code(name)} (${type}): ${help}.${labels}`;
    })
    .join("\n");
}

const alertSection = ({ alert, expr, labels, annotations, ...rest }: Alert): readonly string[] => [
  `## ${alert}`,
  `${annotations.summary.replace(/\{\{ \$(?:labels\.)?(\w+).*?\}\}/g, "`<$1>`")}. Severity: ${labels.severity}. [How to respond](../../../${annotations.runbook}).`,
  rest.for === undefined ? "It fires as soon as this holds:" : `It fires once this has held for ${code(rest.for)}:`,
  fenced("text", expr),
];

/** Generates the pages of the Prometheus metrics and alerting rules. */
export function monitoringPages(root: string): Pages {
  const { groups } = parse(readFileSync(join(root, "ops/prometheus/alerts.yml"), "utf8")) as {
    readonly groups: readonly { readonly rules: readonly Alert[] }[];
  };
  const metrics = pageOf([
    "# Metrics",
    "Relayers and sites serve these Prometheus metrics at `/metrics`, together with the standard metrics of Node.js.",
    "## Relayer and services",
    "A site serves the metrics of all its services at one address, and adds a `service` label to each sample.",
    metricList(new Metrics().registry),
    "## Push service",
    metricList(new PushMetrics().registry),
    "## Bots service",
    metricList(new BotsMetrics().registry),
    "## Referee",
    metricList(new LiveMetrics().registry),
    "## Site supervisor",
    metricList(new SiteMetrics().registry),
    "## Reverse proxy",
    "The reverse proxy serves this metric on its own port, together with those of HAProxy's built-in exporter.",
    metricList(new ProxyMetrics().registry),
  ]);
  const alerts = pageOf([
    "# Alerts",
    "These are the rules in [`ops/prometheus/alerts.yml`](../../../ops/prometheus/alerts.yml).",
    ...groups.flatMap(({ rules }) => rules).flatMap(alertSection),
  ]);
  return new Map([
    ["monitoring/metrics.md", metrics],
    ["monitoring/alerts.md", alerts],
  ]);
}
