import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the watchtower. */
export const WATCHTOWER_ALERTS: readonly Alert[] = [
  {
    name: "ChallengeMissed",
    severity: "critical",
    expression:
      "increase(relayer_challenges_missed_total[1h]) > 0 " +
      "or (relayer_challenges_missed_total > 0 unless relayer_challenges_missed_total offset 1h)",
    summary: "The watchtower did not respond in time to a dispute with an outdated channel state",
    meaning:
      "Someone submitted an outdated state in a state channel dispute, and your watchtower did not respond with the " +
      "newer state before the deadline.",
    impact: "The outdated state stands, so the player who relied on your watchtower may lose funds.",
    diagnosis:
      "The log line `challenge missed` identifies the channel. Check the sender's balance, `maxGasPriceGwei` and the " +
      "RPC endpoints. The watchtower also responds at most three times for each channel.",
    fix: "The result cannot be reversed. Fix the cause to protect other channels, and inform the player.",
  },
];
