import type { MetricSet } from "../../declared/metrics";

/** The metrics of a sequencer, which runs in a site or as a role of a relayer. */
export const SEQUENCER_METRICS = {
  l2Transactions: {
    name: "relayer_l2_transactions_total",
    kind: "counter",
    description: "Layer 2 transactions acknowledged",
  },
  l2Rejections: {
    name: "relayer_l2_rejections_total",
    kind: "counter",
    labels: ["code"],
    description: "Layer 2 transactions rejected",
  },
  l2Waiting: {
    name: "relayer_l2_waiting",
    kind: "gauge",
    description: "Layer 2 transactions waiting for execution",
  },
  l2OnReserve: {
    name: "relayer_l2_on_reserve",
    kind: "gauge",
    description:
      "1 while the sequencer's balance is down to its reserve, so that it accepts only exits and games in progress",
  },
  l2TimeoutsSuspended: {
    name: "relayer_l2_timeouts_suspended_seconds_total",
    kind: "counter",
    labels: ["cause"],
    description: "Time for which the sequencer has suspended timeouts because moves might not arrive",
  },
  l2DutyFailing: {
    name: "relayer_l2_duty_failing_seconds_total",
    kind: "counter",
    labels: ["duty"],
    description: "Time for which this sequencer has failed at a duty of the leader",
  },
  l2HandOvers: {
    name: "relayer_l2_handovers_total",
    kind: "counter",
    labels: ["duty"],
    description: "Handovers to a standby, counted for each duty that was failing",
  },
  l2Batch: {
    name: "relayer_l2_batch",
    kind: "gauge",
    labels: ["stage"],
    description: "Latest batch of this sequencer by stage",
  },
  l2PostingGas: {
    name: "relayer_l2_posting_gas_total",
    kind: "counter",
    description: "Gas used to post batches",
  },
  l2PostingBlobs: {
    name: "relayer_l2_posting_blobs_total",
    kind: "counter",
    description: "Blobs used to post batches",
  },
  l2BlobProving: {
    name: "relayer_l2_blob_proving_seconds",
    kind: "gauge",
    description: "Time to prove the blobs of the latest batch",
  },
  l2Rebases: {
    name: "relayer_l2_rebases_total",
    kind: "counter",
    description: "Times that batches were executed again on another parent",
  },
  l2Leader: {
    name: "relayer_l2_leader",
    kind: "gauge",
    description: "1 if this sequencer is the leader and serves clients",
  },
  l2Term: {
    name: "relayer_l2_term",
    kind: "gauge",
    description: "Term of this sequencer's lease in PostgreSQL, or 0 if it has none",
  },
  l2StandbyReady: {
    name: "relayer_l2_standby_ready",
    kind: "gauge",
    description: "1 if this sequencer is a standby that can take over",
  },
  l2StandbyLag: {
    name: "relayer_l2_standby_lag_seconds",
    kind: "gauge",
    description: "Time since this standby last reached the end of the log",
  },
  l2FramesLost: {
    name: "relayer_l2_log_frames_lost_total",
    kind: "counter",
    description: "Times that acknowledged frames were found missing from the log in PostgreSQL",
  },
} as const satisfies MetricSet;
