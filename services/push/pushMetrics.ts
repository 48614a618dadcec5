import type { Log } from "../../runtime/log/log";
import { metricsClass } from "../../runtime/metrics/metricsClass";
import { PUSH_METRICS } from "./declaredMetrics";

const RESULTS = ["sent", "gone", "failed"] as const;
/** The labels of endpoints that `push.hosts` does not allow. Their hosts are not used, because a client chooses them. */
const UNLISTED = { host: "unlisted", result: "failed" } as const;

/** Counts the results of notifications for each entry of `push.hosts`. */
export class PushMetrics extends metricsClass(PUSH_METRICS) {
  constructor(hosts: readonly string[] = []) {
    super();
    // Prometheus sees an increase only in a series that existed before.
    for (const host of hosts) for (const result of RESULTS) this.notifications.inc({ host, result }, 0);
    this.notifications.inc(UNLISTED, 0);
  }

  count(host: string, result: (typeof RESULTS)[number]): void {
    this.notifications.inc({ host, result });
  }

  /** Counts and logs an endpoint that `push.hosts` does not allow. An endpoint is a secret, so only its host is logged. */
  reportUnlisted(endpoint: string, log: Log): void {
    this.notifications.inc(UNLISTED);
    const remedy = "If this host is a browser vendor's push service, add it to push.hosts in the site's configuration.";
    log.warn({ host: URL.parse(endpoint)?.host, remedy }, "push endpoint not allowed");
  }
}
