import type { MetricSet } from "../../declared/metrics";

/** The results of the checks for states that cost an operator money, such as a jailed validator or a full disk. */
export const CHECK_METRICS = {
  problem: {
    name: "relayer_problem",
    kind: "gauge",
    labels: ["problem", "check", "chain", "directory"],
    description: "1 for each current problem that `status` reports, named after its alert",
  },
  epoch: {
    name: "relayer_epoch",
    kind: "gauge",
    labels: ["chain"],
    description: "Current epoch of a gateway",
  },
  epochEnd: {
    name: "relayer_epoch_valid_until_timestamp_seconds",
    kind: "gauge",
    labels: ["chain"],
    description: "End of the current epoch, Unix seconds",
  },
  quorumReserve: {
    name: "relayer_quorum_reserve",
    kind: "gauge",
    labels: ["chain"],
    description: "Ready signers minus the number that a quorum needs",
  },
  validatorStatus: {
    name: "relayer_validator_status",
    kind: "gauge",
    labels: ["chain"],
    description:
      "Status of this validator: 0 unregistered, 1 candidate, 2 active, 3 standby, 4 inactive, 5 closed, 6 slashed",
  },
  returnDeadline: {
    name: "relayer_validator_return_deadline_timestamp_seconds",
    kind: "gauge",
    labels: ["chain"],
    description: "Deadline for this validator to return, Unix seconds, or 0 unless it is inactive",
  },
  missedChecks: {
    name: "relayer_validator_missed_checks",
    kind: "gauge",
    labels: ["chain", "period"],
    description: "Recent liveness checks that this validator missed, in closed and in open periods",
  },
  scheduledCall: {
    name: "relayer_scheduled_call",
    kind: "gauge",
    labels: ["chain", "operation", "problem", "cancel"],
    description: "1 for each pending call in a chain's AccessManager, up to 100, with the name of its alert",
  },
  balance: {
    name: "relayer_sender_balance_wei",
    kind: "gauge",
    labels: ["chain", "account"],
    description: "Balance of the sender",
  },
  minBalance: {
    name: "relayer_sender_balance_min_wei",
    kind: "gauge",
    labels: ["chain"],
    description: "Minimum balance that the sender should have",
  },
  balanceLeft: {
    name: "relayer_sender_balance_left_seconds",
    kind: "gauge",
    labels: ["chain", "account"],
    description: "Time until the sender's balance is empty, at its rate of spending over the last 24 hours",
  },
  bond: {
    name: "relayer_sequencer_bond_wei",
    kind: "gauge",
    labels: ["chain", "account"],
    description: "Bond of this sequencer",
  },
  diskFree: {
    name: "relayer_disk_free_bytes",
    kind: "gauge",
    labels: ["directory"],
    description: "Free space on the disk that holds a data directory",
  },
  diskSize: {
    name: "relayer_disk_size_bytes",
    kind: "gauge",
    labels: ["directory"],
    description: "Size of the disk that holds a data directory",
  },
} as const satisfies MetricSet;
