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

interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: unknown;
  readonly labelNames?: readonly string[];
}

interface MetricSection {
  readonly title: string;
  readonly note?: string;
  readonly registry: Registry;
}

/** Returns the registries of all programs, each of which has a section on the page of metrics. */
export const metricSections = (): readonly MetricSection[] => [
  {
    title: "Relayer and services",
    note: "A site serves the metrics of all its services at one address, and adds a `service` label to each sample.",
    registry: new Metrics().registry,
  },
  { title: "Push service", registry: new PushMetrics().registry },
  { title: "Bots service", registry: new BotsMetrics().registry },
  { title: "Referee", registry: new LiveMetrics().registry },
  { title: "Site supervisor", registry: new SiteMetrics().registry },
  {
    title: "Reverse proxy",
    note: "The reverse proxy serves this metric on its own port, together with those of HAProxy's built-in exporter.",
    registry: new ProxyMetrics().registry,
  },
];

/** Returns a registry's metrics in alphabetical order. */
export const metricsOf = (registry: Registry): readonly Metric[] =>
  registry.getMetricsAsArray().sort((a, b) => a.name.localeCompare(b.name, "en"));

/** Reads the alerting rules that operators install. */
export function readAlerts(root: string): readonly Alert[] {
  const { groups } = parse(readFileSync(join(root, "ops/prometheus/alerts.yml"), "utf8")) as {
    readonly groups: readonly { readonly rules: readonly Alert[] }[];
  };
  return groups.flatMap(({ rules }) => rules);
}

function metricSection({ title, note, registry }: MetricSection): readonly string[] {
  const items = metricsOf(registry).map(({ name, help, type, labelNames = [] }) => {
    const labels = labelNames.length === 0 ? "" : ` Labels: ${labelNames.map(code).join(", ")}.`;
    return `- ${code(name)} (${String(type)}): ${help}.${labels}`;
  });
  return [`## ${title}`, ...(note === undefined ? [] : [note]), items.join("\n")];
}

const alertSection = ({ alert, expr, labels, annotations, ...rest }: Alert): readonly string[] => [
  `## ${alert}`,
  `${annotations.summary.replace(/\{\{ \$(?:labels\.)?(\w+).*?\}\}/g, "`<$1>`")}. Severity: ${labels.severity}. [How to respond](../../../${annotations.runbook}).`,
  rest.for === undefined ? "It fires as soon as this holds:" : `It fires once this has held for ${code(rest.for)}:`,
  fenced("text", expr),
];

/** Generates the pages of the Prometheus metrics and alerting rules. */
export function monitoringPages(root: string): Pages {
  const metrics = pageOf([
    "# Metrics",
    "Relayers and sites serve these Prometheus metrics at `/metrics`, together with the standard metrics of Node.js.",
    ...metricSections().flatMap(metricSection),
  ]);
  const alerts = pageOf([
    "# Alerts",
    "These are the rules in [`ops/prometheus/alerts.yml`](../../../ops/prometheus/alerts.yml).",
    ...readAlerts(root).flatMap(alertSection),
  ]);
  return new Map([
    ["monitoring/metrics.md", metrics],
    ["monitoring/alerts.md", alerts],
  ]);
}
