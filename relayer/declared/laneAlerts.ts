/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts on the signing and delivery of messages. */
export const LANE_ALERTS: readonly Alert[] = [
  {
    name: "LaneStalled",
    severity: "critical",
    expression:
      "min_over_time(relayer_lane_backlog[15m]) > 0 " +
      'and on (instance, lane) changes(relayer_lane_sequence{state="executed"}[15m]) == 0',
    for: "1m",
    summary: "Lane {{ $labels.lane }} has pending messages, but none was executed in 15 minutes",
    meaning: "A lane has had undelivered messages for 15 minutes, and no validator has delivered any of them.",
    impact: "All messages on the lane are delayed, including bridge transfers. None are lost.",
    diagnosis:
      "Run `npm run relayer -- inspect <message ID>` for a waiting message. It also takes a transaction hash, or the " +
      "source chain, the target chain and the sequence number. It ends with the " +
      "[cause](docs/guides/messaging/diagnose.md#causes).",
    fix:
      "Run the command that `inspect` prints. If the block is not final, see [FinalityStalled](#finalitystalled). If " +
      "the message is signed, search the log for `delivery failed` or `lane stuck`, which give the reason.",
  },
  {
    name: "LaneSlow",
    severity: "warning",
    expression:
      "histogram_quantile(0.95, sum by (instance, lane, le) (rate(relayer_lane_latency_seconds_bucket[15m]))) > 120",
    for: "10m",
    summary: "Messages on lane {{ $labels.lane }} take more than two minutes to arrive",
    meaning: "The slowest 5% of a lane's messages take more than two minutes to arrive.",
    impact: "Users wait longer for their transfers.",
    diagnosis:
      "Use the dashboard to check the source chain's finality, the availability of other validators' signatures, and " +
      "gas prices on the target chain.",
    fix:
      "Address the slow stage as described under [FinalityStalled](#finalitystalled), " +
      "[PeerUnavailable](#peerunavailable) or [FeesRise](#feesrise). If the source chain always takes this long to " +
      "finalize, raise the rule's threshold.",
  },
  {
    name: "AttestorNotSigning",
    severity: "critical",
    expression:
      'increase(relayer_lane_sequence{state="sent"}[30m]) > 0 ' +
      'and on (instance) relayer_role{role="attestor"} == 1 ' +
      "unless on (instance, lane) (increase(relayer_headers_signed_total[30m]) > 0 " +
      "or (relayer_headers_signed_total > 0 unless relayer_headers_signed_total offset 30m))",
    for: "10m",
    summary: "Lane {{ $labels.lane }} has new messages, but this relayer is not signing them",
    meaning: "A lane has had new messages in the last 30 minutes, but your relayer has signed none of its headers.",
    impact: "The quorum has less margin, and you may miss liveness checks and be jailed.",
    diagnosis: "Read the log, and run the `validator:status` task to check that your validator is active.",
    fix: [
      "Follow the entry below that matches what you find.",
      "- **The log shows `recovering own signatures from peers`.** After a start, the relayer [waits for enough " +
        "peers](docs/guides/operate/backup.md#why-restoring-does-not-cause-double-signing) before it signs. Check " +
        "that it can reach them.",
      "- **The log shows `logs do not match the proven state`.** See [LogsIncomplete](#logsincomplete).",
      "- **Your validator is jailed.** See [ValidatorRemoved](#validatorremoved).",
      "- **Your validator is on standby.** It does not sign until it enters the active set.",
      "- **Your signing key was replaced.** Set `nextSigner` to the key that is in the current epoch, and restart.",
      "- **The log shows `remote signer failed`.** See [RemoteSignerDown](#remotesignerdown).",
    ],
  },
  {
    name: "PeerUnavailable",
    severity: "warning",
    expression:
      "sum by (instance, peer) (increase(relayer_attestations_collected_total[1h])) == 0 " +
      "and on (instance) (sum by (instance) (increase(relayer_headers_signed_total[1h])) > 5)",
    for: "10m",
    summary: "Peer {{ $labels.peer }} has provided no signatures for an hour",
    meaning:
      "A validator that used to provide signatures has provided none for an hour, although your relayer kept signing.",
    impact: "The quorum has less margin. Lanes stop if more than a third of the validators are unavailable.",
    diagnosis:
      "Check whether the alert fires for one peer or for all of them. Peers that have never responded do not trigger " +
      "it, so compare with the output of `validator:status`.",
    fix: "If it is one peer, contact its operator. If it is all of them, check your own network and the `peers` setting.",
  },
  {
    name: "DeliveriesFail",
    severity: "warning",
    expression:
      'sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m])) > 5 ' +
      "unless on (instance, lane) sum by (instance, lane) " +
      '(increase(relayer_deliveries_total{outcome="delivered"}[30m])) > on (instance, lane) sum by (instance, lane) ' +
      '(increase(relayer_deliveries_total{outcome="failed"}[30m]))',
    summary: "At least half of the deliveries on lane {{ $labels.lane }} are failing",
    meaning:
      "More than five of your deliveries on a lane failed in 30 minutes, and at least as many failed as succeeded.",
    impact: "Deliveries that revert on chain cost you gas and earn no fees.",
    diagnosis:
      "The log line `delivery failed` gives the reason. An occasional revert is normal when another validator's " +
      "delivery is mined first.",
    fix:
      "Resolve the logged reason. If other validators are regularly faster, check your RPC endpoints for lag, and " +
      "your `maxGasPriceGwei`.",
  },
  {
    name: "LogsIncomplete",
    severity: "warning",
    expression: 'increase(relayer_rejections_total{part="watcher",code="LOGS_INCOMPLETE"}[30m]) > 10',
    summary: "RPC endpoints are returning incomplete event logs",
    meaning:
      "More than ten times in 30 minutes, the event logs from your RPC endpoints did not match the gateway's proven " +
      "state. Usually some logs were missing.",
    impact: "The relayer does not sign these messages until it has the complete logs, so its signatures are delayed.",
    diagnosis:
      "Search the log for `logs do not match the proven state`. Endpoints that reject log requests outright do not " +
      "cause this alert. Those produce `Could not fetch the logs of blocks`, with each endpoint's reason.",
    fix: "Switch to RPC endpoints that retain all logs. The relayer then continues where it stopped.",
  },
];
