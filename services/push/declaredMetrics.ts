import type { MetricSet } from "../../runtime/declared/metrics";

/** The metrics of the push service. */
export const PUSH_METRICS = {
  notifications: {
    name: "push_notifications_total",
    kind: "counter",
    labels: ["host", "result"],
    description:
      "Notifications by entry of push.hosts and result. The host `unlisted` also counts rejected subscriptions",
  },
} as const satisfies MetricSet;
