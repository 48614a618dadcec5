import type { MetricSet } from "../../runtime/declared/metrics";

/** The metrics of the bots service. */
export const BOTS_METRICS = {
  dutyFailing: {
    name: "bots_duty_failing_seconds_total",
    kind: "counter",
    labels: ["duty"],
    description: "Time for which this process has failed at a duty at any of its tables",
  },
} as const satisfies MetricSet;
