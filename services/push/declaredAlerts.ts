/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the push service. */
export const PUSH_ALERTS: readonly Alert[] = [
  {
    name: "PushFails",
    severity: "warning",
    expression:
      'sum by (instance, host) (increase(push_notifications_total{result="failed"}[6h])) >= 5 ' +
      'and sum by (instance, host) (increase(push_notifications_total{result="failed"}[1h])) ' +
      "> sum by (instance, host) (increase(push_notifications_total[1h])) / 2",
    for: "15m",
    summary: "Most push notifications to {{ $labels.host }} fail",
    meaning:
      "More than half of the last hour's notifications to one browser vendor have failed, and there were at least " +
      "five such failures in the last six hours. If `host` is `unlisted`, browsers use a push service that " +
      "`push.hosts` does not allow.",
    impact: "Players with that browser are not notified of their turns and invitations. Games continue.",
    diagnosis: [
      "Look for these lines in the log of the `push` service:",
      "- `a push service rejected a notification` has the vendor's `status` and `reason`.",
      "- `failed to send a notification` means that the vendor could not be reached.",
      "- `push endpoint not allowed` names the unlisted `host`.",
    ],
    fix:
      "If the vendor rejects the site's token, check the system clock, and that `origin` is the site's HTTPS " +
      "address. If it cannot be reached, allow outbound HTTPS. Add an unlisted host to `push.hosts` and restart, but " +
      "only after you have confirmed that it belongs to a browser vendor, because any player can submit any host. " +
      "Your list replaces the default one, so first copy that from " +
      "[`config.example.yaml`](services/config.example.yaml).",
  },
];
