/** A Prometheus metric. */
export interface DeclaredMetric {
  readonly name: string;
  readonly kind: "counter" | "gauge" | "histogram";
  readonly labels?: readonly string[];
  /** The upper bounds of a histogram's buckets. */
  readonly buckets?: readonly number[];
  /** The metric's help text, without a final period. */
  readonly description: string;
}

/** Metrics that are created together, by the names under which the code updates them. */
export type MetricSet = Readonly<Record<string, DeclaredMetric>>;
