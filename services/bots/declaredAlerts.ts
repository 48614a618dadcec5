/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the bots service. */
export const BOTS_ALERTS: readonly Alert[] = [
  {
    name: "BotsDutyFailing",
    severity: "warning",
    expression: "rate(bots_duty_failing_seconds_total[5m]) > 1 / 3",
    for: "5m",
    summary: "The bots keep failing at the duty {{ $labels.duty }}",
    meaning:
      "For five minutes, the bots service has failed at one of its " +
      "[duties](docs/specification/services/bots.md#restarts-and-several-machines) for more than a third of the time.",
    impact:
      "Bots move late, or lose on time. Their tables have no wagers. On a site with several machines, another " +
      "machine takes the games over if it can play them.",
    diagnosis:
      "For the duty `start`, search the log for `bot game failed`. For `read`, check the connection from this " +
      "machine to the sequencer. For `move`, check that connection and the database.",
    fix: "Restore the connection. If nothing else is failing, restart the site on this machine.",
  },
];
