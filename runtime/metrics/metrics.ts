import { Counter, Gauge, Histogram, collectDefaultMetrics } from "prom-client";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { withBuildInfo } from "./buildInfo";
import { CheckMetrics } from "./checkMetrics";
import { HttpMetrics } from "./httpMetrics";
import { SignerMetrics } from "./signerMetrics";

/** Label of a lane's direction. */
export const laneLabel = (lane: LaneEnds): string => `${lane.sourceChainId}>${lane.targetChainId}`;

/** Buckets of message latency, in seconds. */
const LATENCY_BUCKETS = [1, 2, 4, 8, 15, 30, 60, 120, 300, 900, 3_600];

/** Interval at which the event loop's delay is sampled. Each sample wakes the process, and includes this time. */
const LOOP_SAMPLE_MS = 250;

/** All metrics of a process, in one registry. */
export class Metrics {
  readonly registry = withBuildInfo();
  readonly http = new HttpMetrics(this.registry);
  readonly remoteSigners = new SignerMetrics(this.registry);
  readonly checks = new CheckMetrics(this.registry);

  readonly headersSigned = this.counter("headers_signed_total", "Headers signed by this operator", ["lane"]);
  readonly rotationsSigned = this.counter("rotations_signed_total", "Rotations signed by this operator", ["chain"]);
  readonly rotationsDelivered = this.counter("rotations_delivered_total", "Rotations delivered by this operator", [
    "chain",
  ]);
  readonly epochsPublished = this.counter("epochs_published_total", "Epochs published by this operator", ["chain"]);
  readonly activeSetPromotions = this.counter(
    "active_set_promotions_total",
    "Standby validators moved into the active set by this operator",
    ["chain"],
  );
  readonly livenessCalls = this.counter("liveness_calls_total", "Liveness transactions sent by this operator", [
    "chain",
    "call",
  ]);
  readonly statesStored = this.counter("channel_states_stored_total", "Channel states accepted by the watchtower", [
    "chain",
  ]);
  readonly staleChallenges = this.counter(
    "stale_challenges_total",
    "Channel challenges that used an older state than the stored one",
    ["chain"],
  );
  readonly challengeResponses = this.counter("challenge_responses_total", "Challenge responses sent by this operator", [
    "chain",
  ]);
  readonly challengesMissed = this.counter(
    "challenges_missed_total",
    "Stale challenges that were not answered in time",
    ["chain"],
  );
  readonly channelsWatched = this.gauge("channels_watched", "Watched channels", ["chain"]);
  readonly batchesApplied = this.counter("rollup_batches_total", "Batches re-executed and found valid", ["chain"]);
  readonly invalidBatches = this.counter("rollup_invalid_batches_total", "Batches found invalid", ["chain"]);
  readonly invalidFinal = this.counter("rollup_invalid_final_total", "Invalid batches that became final", ["chain"]);
  readonly fraudsProven = this.counter("rollup_frauds_proven_total", "Fraud proofs sent by this operator", ["chain"]);
  readonly rollbacks = this.counter("rollup_rollbacks_total", "Rollbacks by layer 1", ["chain"]);
  readonly certificatesSigned = this.counter("rollup_certificates_signed_total", "Batch certificates signed", [
    "chain",
  ]);
  readonly certificatesSent = this.counter("rollup_certificates_sent_total", "Certificates sent to the contract", [
    "chain",
  ]);
  readonly rollupBatch = this.gauge("rollup_batch", "Latest batch by state", ["chain", "state"]);
  readonly rollupQueue = this.gauge("rollup_queue_length", "Total entries added to the L1 queue", ["chain"]);
  readonly rollupWaiting = this.gauge("rollup_queue_waiting", "Queue entries not yet consumed by a batch", ["chain"]);
  readonly rollupFrozen = this.gauge("rollup_frozen", "1 if the rollup is frozen", ["chain"]);
  readonly rollupTransactions = this.counter("rollup_transactions_total", "Transactions re-executed", ["chain"]);
  readonly l2Transactions = this.counter("l2_transactions_total", "Layer 2 transactions acknowledged", []);
  readonly l2Rejections = this.counter("l2_rejections_total", "Layer 2 transactions rejected", ["code"]);
  readonly l2Waiting = this.gauge("l2_waiting", "Layer 2 transactions waiting for execution", []);
  readonly l2OnReserve = this.gauge(
    "l2_on_reserve",
    "1 while the sequencer's balance is down to its reserve, so that it accepts only exits and games in progress",
    [],
  );
  readonly l2TimeoutsSuspended = this.counter(
    "l2_timeouts_suspended_seconds_total",
    "Time for which the sequencer has suspended timeouts because moves might not arrive",
    ["cause"],
  );
  readonly l2DutyFailing = this.counter(
    "l2_duty_failing_seconds_total",
    "Time for which this sequencer has failed at a duty of the leader",
    ["duty"],
  );
  readonly l2HandOvers = this.counter(
    "l2_handovers_total",
    "Handovers to a standby, counted for each duty that was failing",
    ["duty"],
  );
  readonly l2Batch = this.gauge("l2_batch", "Latest batch of this sequencer by stage", ["stage"]);
  readonly l2PostingGas = this.counter("l2_posting_gas_total", "Gas used to post batches", []);
  readonly l2PostingBlobs = this.counter("l2_posting_blobs_total", "Blobs used to post batches", []);
  readonly l2BlobProving = this.gauge("l2_blob_proving_seconds", "Time to prove the blobs of the latest batch", []);
  readonly l2Rebases = this.counter("l2_rebases_total", "Times that batches were executed again on another parent", []);
  readonly l2Leader = this.gauge("l2_leader", "1 if this sequencer is the leader and serves clients", []);
  readonly l2Term = this.gauge("l2_term", "Term of this sequencer's lease in PostgreSQL, or 0 if it has none", []);
  readonly l2StandbyReady = this.gauge("l2_standby_ready", "1 if this sequencer is a standby that can take over", []);
  readonly l2StandbyLag = this.gauge(
    "l2_standby_lag_seconds",
    "Time since this standby last reached the end of the log",
    [],
  );
  readonly l2FramesLost = this.counter(
    "l2_log_frames_lost_total",
    "Times that acknowledged frames were found missing from the log in PostgreSQL",
    [],
  );
  readonly sponsorLeft = this.gauge("sponsor_budget_left_ratio", "Fraction of today's budget that remains", [
    "purpose",
  ]);
  readonly sponsorWithdrawals = this.gauge("sponsor_exits", "Withdrawals waiting to be filled or claimed", ["state"]);
  readonly rejections = this.counter("rejections_total", "Failures and rejections by error code", ["part", "code"]);
  readonly attestationsCollected = this.counter(
    "attestations_collected_total",
    "Verified signatures collected from other operators",
    ["lane", "peer"],
  );
  readonly evidenceOpen = this.gauge(
    "evidence_open",
    "1 while the stored evidence can get a validator slashed, 0 once it is closed",
    ["validator", "offense", "own"],
  );
  readonly evidenceFound = this.gauge(
    "evidence_found_timestamp_seconds",
    "Time at which the evidence against a validator was found, Unix seconds",
    ["validator", "offense", "own"],
  );
  readonly evidenceSubmissions = this.counter(
    "evidence_submissions_total",
    "Attempts to submit a slashing proof by outcome: slashed, reverted, or skipped after simulation",
    ["outcome"],
  );
  readonly deliveries = this.counter("deliveries_total", "Deliveries by outcome", ["lane", "outcome"]);
  readonly messagesDelivered = this.counter("messages_delivered_total", "Messages delivered by this operator", [
    "lane",
  ]);
  readonly deliveryGas = this.counter("delivery_gas_total", "Gas used by this operator's deliveries", ["lane"]);
  readonly endpointErrors = this.counter("endpoint_errors_total", "Failures of RPC endpoints", ["chain", "code"]);
  readonly feeBumps = this.counter("fee_bumps_total", "Transactions replaced at a higher price", ["chain"]);
  readonly backlog = this.gauge("lane_backlog", "Messages of a lane not yet executed on the target", ["lane"]);
  readonly laneSequence = this.gauge("lane_sequence", "Latest message of a lane by state", ["lane", "state"]);
  readonly laneLatency = this.histogram(
    "lane_latency_seconds",
    "Time from a message's sending to its execution, by any operator",
    ["lane"],
    LATENCY_BUCKETS,
  );
  readonly finalizedHeight = this.gauge("finalized_height", "Latest finalized block", ["chain"]);
  readonly finalizedTime = this.gauge(
    "finalized_timestamp_seconds",
    "Timestamp of the latest finalized block, Unix seconds",
    ["chain"],
  );
  readonly finalizedLimit = this.gauge("finalized_age_limit_seconds", "Maximum age of the latest finalized block", [
    "chain",
  ]);
  readonly unknownFork = this.gauge(
    "unknown_fork_timestamp_seconds",
    "Activation time of a hard fork that is neither built in nor configured, Unix seconds, or 0",
    ["chain"],
  );
  readonly quorumFallback = this.gauge(
    "quorum_fallback",
    "1 if an RPC quorum is trusted instead of the chain's validator votes",
    ["chain"],
  );
  readonly sending = this.gauge("sending", "1 if this process holds the account's lease, 0 if another one does", [
    "chain",
    "account",
  ]);
  readonly senderDutyFailing = this.counter(
    "sender_duty_failing_seconds_total",
    "Time for which this process has failed at a duty of the holder of the account's lease",
    ["chain", "account", "duty"],
  );
  readonly senderHandOvers = this.counter(
    "sender_handovers_total",
    "Times that this process gave the account's lease to a standby because it was failing at a duty",
    ["chain", "account"],
  );
  readonly openTransactions = this.gauge("open_transactions", "Transactions sent but not yet mined", ["chain"]);
  readonly oldestTransaction = this.gauge(
    "oldest_open_transaction_timestamp_seconds",
    "Creation time of the oldest pending transaction in Unix seconds, or 0 if there is none",
    ["chain"],
  );
  readonly role = this.gauge("role", "1 for each enabled role", ["role"]);
  readonly logDropped = this.counter("log_lines_dropped_total", "Log lines dropped because nothing read them", []);
  readonly ready = this.gauge("ready", "1 if this process is ready, as reported by /ready", []);
  readonly storeUp = this.gauge("store_up", "1 if the store was writable at the last poll", []);
  readonly storeSeconds = this.gauge("store_check_seconds", "Duration of the last store health check", []);
  readonly lastProgress = this.gauge("last_progress_timestamp_seconds", "Time of a part's last success, Unix seconds", [
    "part",
    "scope",
  ]);

  /** Adds the process metrics of Node.js: CPU, memory, event loop. */
  watchProcess(): void {
    collectDefaultMetrics({ register: this.registry, eventLoopMonitoringPrecision: LOOP_SAMPLE_MS });
  }

  private counter<L extends string>(name: string, help: string, labelNames: readonly L[]): Counter<L> {
    return new Counter({ name: `relayer_${name}`, help, labelNames, registers: [this.registry] });
  }

  private gauge<L extends string>(name: string, help: string, labelNames: readonly L[]): Gauge<L> {
    return new Gauge({ name: `relayer_${name}`, help, labelNames, registers: [this.registry] });
  }

  private histogram<L extends string>(
    name: string,
    help: string,
    labelNames: readonly L[],
    buckets: readonly number[],
  ): Histogram<L> {
    return new Histogram({
      name: `relayer_${name}`,
      help,
      labelNames,
      buckets: [...buckets],
      registers: [this.registry],
    });
  }
}
