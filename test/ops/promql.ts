import { Registry, collectDefaultMetrics } from "prom-client";
import { declaredMetrics } from "../../tools/reference/monitoring";

/** Metrics that Prometheus itself creates. */
const BUILT_IN: ReadonlySet<string> = new Set(["up", "ALERTS"]);
/** Labels that every series has here, and the label of histograms. */
const ALWAYS = ["instance", "job", "service", "le"];

/** Returns the standard metrics of Node.js. */
function processMetrics(): readonly { name: string; kind: string; labels: readonly string[] }[] {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  return registry.getMetricsAsArray().map(({ name, type }) => {
    const { labelNames } = registry.getSingleMetric(name) as unknown as { readonly labelNames: string[] };
    return { name, kind: String(type), labels: labelNames };
  });
}

/** Every metric that a relayer or a site serves, with its labels. */
export function servedMetrics(): ReadonlyMap<string, ReadonlySet<string>> {
  const served = new Map<string, ReadonlySet<string>>();
  for (const { name, kind, labels = [] } of [...declaredMetrics(), ...processMetrics()]) {
    const names = kind === "histogram" ? ["_bucket", "_sum", "_count"].map((end) => `${name}${end}`) : [name];
    for (const each of names) served.set(each, new Set([...labels, ...ALWAYS]));
  }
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
