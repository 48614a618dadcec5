import { Registry } from "prom-client";
import { Metrics } from "../../runtime/metrics/metrics";
import { BotsMetrics } from "../../services/bots/botsMetrics";
import { LiveMetrics } from "../../services/live/liveMetrics";
import { ProxyMetrics } from "../../services/proxy/proxyMetrics";
import { PushMetrics } from "../../services/push/pushMetrics";
import { SiteMetrics } from "../../services/supervisor/siteMetrics";

/** Metrics that Prometheus itself creates. */
const BUILT_IN: ReadonlySet<string> = new Set(["up", "ALERTS"]);
/** Labels that every series has here, and the label of histograms. */
const ALWAYS = ["instance", "job", "service", "le"];

/** Every metric that a relayer or a site serves, with its labels. */
export async function servedMetrics(): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const metrics = new Metrics();
  metrics.watchProcess();
  const registry = Registry.merge([
    metrics.registry,
    new SiteMetrics().registry,
    new ProxyMetrics().registry,
    new PushMetrics().registry,
    new BotsMetrics().registry,
    new LiveMetrics().registry,
  ]);
  const served = new Map<string, ReadonlySet<string>>();
  for (const { name, type } of await registry.getMetricsAsJSON()) {
    const { labelNames } = registry.getSingleMetric(name) as unknown as { readonly labelNames: string[] };
    const labels = new Set([...labelNames, ...ALWAYS]);
    const names = String(type) === "histogram" ? ["_bucket", "_sum", "_count"].map((end) => `${name}${end}`) : [name];
    for (const each of names) served.set(each, labels);
  }
  metrics.registry.clear();
  return served;
}

/** Errors in the metrics and labels that a PromQL expression names; empty if there are none. */
export function problemsOf(expression: string, served: ReadonlyMap<string, ReadonlySet<string>>): readonly string[] {
  const problems: string[] = [];
  for (const [, name = "", , matchers = ""] of expression.matchAll(
    /\b((?:relayer|site|push|bots|live|proxy|http|process|nodejs)_\w+|up\b|ALERTS\b)(\{([^}]*)\})?/g,
  )) {
    if (BUILT_IN.has(name)) continue;
    const labels = served.get(name);
    if (labels === undefined) {
      problems.push(`no relayer serves ${name}`);
      continue;
    }
    for (const [, label = ""] of matchers.matchAll(/(\w+)\s*(?:=~|!~|!=|=)/g)) {
      if (!labels.has(label)) problems.push(`${name} has no label ${label}`);
    }
  }
  return problems;
}
