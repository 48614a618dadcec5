import { Counter, Gauge, Histogram, Registry } from "prom-client";
import type { DeclaredMetric, MetricSet } from "../declared/metrics";

interface Kinds<Label extends string> {
  readonly counter: Counter<Label>;
  readonly gauge: Gauge<Label>;
  readonly histogram: Histogram<Label>;
}

type LabelOf<Metric> = Metric extends { readonly labels: readonly (infer Label extends string)[] } ? Label : never;

type Created<Declared extends MetricSet> = {
  readonly [Key in keyof Declared]: Kinds<LabelOf<Declared[Key]>>[Declared[Key]["kind"]];
} & { readonly registry: Registry };

function createMetric(metric: DeclaredMetric, registry: Registry): Kinds<string>[DeclaredMetric["kind"]] {
  const { name, kind, labels = [], buckets = [], description } = metric;
  const settings = { name, help: description, labelNames: labels, registers: [registry] };
  if (kind === "histogram") return new Histogram({ ...settings, buckets: [...buckets] });
  return kind === "counter" ? new Counter(settings) : new Gauge(settings);
}

/**
 * Returns a base class that has a prom-client object for each declared metric, typed with its kind and labels. Its
 * constructor takes the registry to which it adds them, which is a new one by default.
 */
export function metricsClass<Declared extends MetricSet>(
  declared: Declared,
): new (registry?: Registry) => Created<Declared> {
  class Base {
    constructor(readonly registry = new Registry()) {
      for (const [key, metric] of Object.entries(declared)) {
        Object.assign(this, { [key]: createMetric(metric, registry) });
      }
    }
  }
  return Base as new (registry?: Registry) => Created<Declared>;
}
