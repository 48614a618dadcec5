/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../../runtime/declared/alerts";

/** The alerts on the state of a site's services. */
export const SUPERVISOR_ALERTS: readonly Alert[] = [
  {
    name: "ServiceNotReady",
    severity: "critical",
    expression: "site_service_ready == 0",
    for: "5m",
    summary: "The site's {{ $labels.service }} service is not ready",
    meaning: "One of a site's services has failed its readiness check for five minutes.",
    impact:
      "That service's features are unavailable. For example, without the sponsor, new players get no account and " +
      "withdrawals take the full challenge period.",
    diagnosis: "Run `npm run site -- status`. It shows the reason, and the last output of a service that has exited.",
    fix:
      "Resolve the reported reason. If the sponsor's balance is too low, send BNB to the address shown. An indexer " +
      "can take hours to catch up or backfill, and needs no action. If it reports `STORE_INCOMPATIBLE`, [rebuild " +
      "it](docs/guides/operate/host-site.md#rebuild-the-indexer).",
  },
  {
    name: "ServiceRestarts",
    severity: "warning",
    expression: "increase(site_service_restarts_total[30m]) > 2",
    summary: "The site's {{ $labels.service }} service keeps restarting",
    meaning: "One of a site's services has exited at least three times in 30 minutes.",
    impact: "The supervisor restarts it after 1 to 30 seconds each time, and its features are unavailable in between.",
    diagnosis: "The log line `service ended` gives the reason.",
    fix:
      "Resolve that reason. [RelayerDown](#relayerdown) and [SequencerFails](#sequencerfails) explain the error " +
      "codes.",
  },
];
