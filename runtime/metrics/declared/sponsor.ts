import type { MetricSet } from "../../declared/metrics";

/** The metrics of a site's sponsor. */
export const SPONSOR_METRICS = {
  sponsorLeft: {
    name: "relayer_sponsor_budget_left_ratio",
    kind: "gauge",
    labels: ["purpose"],
    description: "Fraction of today's budget that remains",
  },
  sponsorWithdrawals: {
    name: "relayer_sponsor_exits",
    kind: "gauge",
    labels: ["state"],
    description: "Withdrawals waiting to be filled or claimed",
  },
} as const satisfies MetricSet;
