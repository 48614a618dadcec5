/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the referee. */
export const LIVE_ALERTS: readonly Alert[] = [
  {
    name: "RefereeLags",
    severity: "warning",
    expression:
      'sum by (instance) (rate(live_tick_lateness_seconds_bucket{le="0.01"}[5m])) ' +
      "< 0.95 * sum by (instance) (rate(live_tick_lateness_seconds_count[5m]))",
    for: "5m",
    summary: "More than 5% of the ticks of real-time matches are over 10 ms late",
    meaning:
      "For five minutes, the [referee](docs/specification/services/live.md#ticks-and-overload) has sealed more than " +
      "5% of its ticks over 10 ms late.",
    impact:
      "Real-time matches stutter. If it gets worse, they slow down, new matches are refused, and a match that would " +
      "outlast its table is refunded.",
    diagnosis:
      "On the dashboard, compare the CPU usage of the `live` service with its number of rooms. If it is close to one " +
      "core, the referee has too many matches, or a listed game's rules are expensive. If it is low, other processes " +
      "or the host's other virtual machines are taking the CPU.",
    fix:
      "Lower `live.maxRooms`, or remove the expensive game from `files.listed`, and restart the site. If other " +
      "processes are the cause, move them away or add cores.",
  },
];
