import { Gauge, Registry } from "prom-client";

/** The results of the checks for states that cost an operator money, such as a jailed validator or a full disk. */
export class CheckMetrics {
  readonly problem: Gauge<"problem" | "check" | "chain" | "directory">;
  readonly epoch: Gauge<"chain">;
  readonly epochEnd: Gauge<"chain">;
  readonly quorumReserve: Gauge<"chain">;
  readonly validatorStatus: Gauge<"chain">;
  readonly returnDeadline: Gauge<"chain">;
  readonly missedChecks: Gauge<"chain" | "period">;
  readonly scheduledCall: Gauge<"chain" | "operation" | "problem" | "cancel">;
  readonly balance: Gauge<"chain" | "account">;
  readonly minBalance: Gauge<"chain">;
  readonly balanceLeft: Gauge<"chain" | "account">;
  readonly bond: Gauge<"chain" | "account">;
  readonly diskFree: Gauge<"directory">;
  readonly diskSize: Gauge<"directory">;

  constructor(readonly registry = new Registry()) {
    const gauge = <L extends string>(name: string, help: string, ...labelNames: readonly L[]): Gauge<L> =>
      new Gauge({ name: `relayer_${name}`, help, labelNames, registers: [registry] });
    this.problem = gauge(
      "problem",
      "1 for each current problem that `status` reports, named after its alert",
      "problem",
      "check",
      "chain",
      "directory",
    );
    this.epoch = gauge("epoch", "Current epoch of a gateway", "chain");
    this.epochEnd = gauge("epoch_valid_until_timestamp_seconds", "End of the current epoch, Unix seconds", "chain");
    this.quorumReserve = gauge("quorum_reserve", "Ready signers minus the number that a quorum needs", "chain");
    this.validatorStatus = gauge(
      "validator_status",
      "Status of this validator: 0 unregistered, 1 candidate, 2 active, 3 standby, 4 inactive, 5 closed, 6 slashed",
      "chain",
    );
    this.returnDeadline = gauge(
      "validator_return_deadline_timestamp_seconds",
      "Deadline for this validator to return, Unix seconds, or 0 unless it is inactive",
      "chain",
    );
    this.missedChecks = gauge(
      "validator_missed_checks",
      "Recent liveness checks that this validator missed, in closed and in open periods",
      "chain",
      "period",
    );
    this.scheduledCall = gauge(
      "scheduled_call",
      "1 for each pending call in a chain's AccessManager, up to 100, with the name of its alert",
      "chain",
      "operation",
      "problem",
      "cancel",
    );
    this.balance = gauge("sender_balance_wei", "Balance of the sender", "chain", "account");
    this.minBalance = gauge("sender_balance_min_wei", "Minimum balance that the sender should have", "chain");
    this.balanceLeft = gauge(
      "sender_balance_left_seconds",
      "Time until the sender's balance is empty, at its rate of spending over the last 24 hours",
      "chain",
      "account",
    );
    this.bond = gauge("sequencer_bond_wei", "Bond of this sequencer", "chain", "account");
    this.diskFree = gauge("disk_free_bytes", "Free space on the disk that holds a data directory", "directory");
    this.diskSize = gauge("disk_size_bytes", "Size of the disk that holds a data directory", "directory");
  }
}
