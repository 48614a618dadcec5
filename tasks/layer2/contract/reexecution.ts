import { getAddress, hexlify } from "ethers";
import type { FollowerEvent } from "../../../relayer/layer2/follower/followerEvents";
import type { InvalidSegment, Replica } from "../../../relayer/layer2/replica/replica";
import { RollupRunner, type RollupDeps } from "../../../relayer/layer2/runFollower";
import { RelayerError } from "../../../runtime/errors";
import { formatTime } from "../../explain";
import { TaskError } from "../../taskError";
import type { SignerTxManager } from "./signerTxManager";
import { oneLine } from "../../../sdk/printable";

/**
 * The result of re-executing layer 2: the last valid batch, the first invalid segment, and whether a fraud proof
 * succeeded.
 */
export interface Reexecuted {
  /** Number of the last valid batch. */
  readonly validUpTo: bigint;
  /** The first invalid segment and its batch, or undefined if all checked batches are valid. */
  readonly found: InvalidSegment | undefined;
  /** Number of transactions in the batches that were re-executed and found valid. */
  readonly transactions: number;
  readonly end: "checked" | "proven" | "overtaken";
}

/**
 * Options for a re-execution: which batches to check, which account sends fraud proofs, and who receives the reward.
 */
export interface ReexecutionPlan {
  /** Number of the last batch to check, or undefined to check up to the latest batch. */
  readonly upTo: bigint | undefined;
  /** Number of the latest batch when the run started. */
  readonly latest: bigint;
  /** True if a batch that was posted at that time is final. */
  readonly isFinal: (postedAt: bigint) => boolean;
  /** Sends the fraud proof transactions. If undefined, an invalid batch is only reported. */
  readonly txManager: SignerTxManager | undefined;
  readonly payout: string;
  readonly say: (line: string) => void;
}

/** Maximum number of consecutive failures that are retried. */
const MAX_RETRIES = 6;
const SAY_EVERY_MS = 5_000;

/**
 * Runs the relayer's rollup node and challenger once. The run ends when all batches are found valid, or when an invalid
 * batch is found and, if proofs are enabled, has been proven invalid and the reward withdrawn.
 */
export class Reexecution {
  private readonly ended = new AbortController();
  private readonly runner: RollupRunner;
  private transactions = 0;
  private found: InvalidSegment | undefined;
  private isProven = false;
  private failures = 0;
  private saidAt = performance.now();
  private outcome: Reexecuted | undefined;
  private failure: unknown;

  constructor(
    deps: Omit<RollupDeps, "emit" | "challenger">,
    private readonly plan: ReexecutionPlan,
  ) {
    const { txManager, payout } = plan;
    this.runner = new RollupRunner({
      ...deps,
      emit: (event) => this.on(event),
      ...(txManager !== undefined && { challenger: { txManager, payout, freezes: false } }),
    });
  }

  /** The node's copy of the layer 2 state, as of the end of the run. */
  get replica(): Replica | undefined {
    return this.runner.node?.replica;
  }

  async run(): Promise<Reexecuted> {
    await this.runner.run(this.ended.signal);
    if (this.outcome === undefined) throw this.failure;
    return this.outcome;
  }

  private on(event: FollowerEvent): void {
    if (this.ended.signal.aborted) return;
    const { plan } = this;
    switch (event.kind) {
      case "batch_applied":
        return this.applied(event.number, event.transactions);
      case "catching_up":
        if (event.phase === "finding") this.sayProgress(`  ${event.remaining} batches remain to be found`);
        return;
      case "batch_invalid":
        return this.onInvalidBatch(event.proof);
      case "fraud_proven":
        this.isProven = true;
        // There is no reward to withdraw if an earlier proof against the same poster already took its bond.
        if (plan.txManager?.reward === 0n) this.finish("proven");
        return;
      case "reward_withdrawn":
        if (this.isProven) this.finish("proven");
        return;
      case "followed":
        if (this.found === undefined) this.finish("checked");
        else if (!plan.txManager?.hasSentProof && this.runner.node?.fraud === undefined) this.finish("overtaken");
        return;
      case "proof_rejected":
        return this.fail(
          new TaskError(`The rollup contract rejected the fraud proof for batch ${event.number}: ${event.reason}`),
        );
      case "snapshot_rejected":
        return plan.say(`  could not load a state snapshot from ${event.source} (${oneLine(event.reason)})`);
      case "failed":
        return this.failed(event.error, event.retryInMs);
      default:
        return;
    }
  }

  private applied(number: bigint, transactions: number): void {
    const { upTo, latest } = this.plan;
    this.failures = 0;
    this.transactions += transactions;
    if (upTo !== undefined && number >= upTo) return this.finish("checked");
    this.sayProgress(`  batch ${number} of ${upTo ?? latest}, ${this.transactions} transactions`);
  }

  private sayProgress(line: string): void {
    if (performance.now() - this.saidAt < SAY_EVERY_MS) return;
    this.saidAt = performance.now();
    this.plan.say(line);
  }

  private onInvalidBatch(proof: InvalidSegment): void {
    const { say, txManager, isFinal, upTo } = this.plan;
    const { batch, segments, hash } = proof.batch;
    // An earlier run may have saved a state after the last batch to check.
    if (upTo !== undefined && batch.number > upTo) return this.finish("checked");
    this.found = proof;
    const segment = segments.length === 1 ? "segment" : `segment ${proof.segment} of 0 to ${segments.length - 1}`;
    say(`Batch ${batch.number} is INVALID: its ${segment} does not produce the claimed state`);
    say(`  ${hash}`);
    const poster = getAddress(hexlify(batch.poster));
    say(`  posted ${formatTime(batch.postedAt)} in block ${batch.blockNumber} by ${poster}`);
    if (isFinal(batch.postedAt)) {
      return this.fail(
        new TaskError(`Batch ${batch.number} is invalid, but it is already final and can no longer be challenged.`),
      );
    }
    if (txManager === undefined) this.finish("checked");
  }

  private failed(error: unknown, retryInMs: number | undefined): void {
    if (!(error instanceof RelayerError)) return this.fail(error);
    // The node retries at once only if it has made progress.
    if (retryInMs === 0) {
      this.failures = 0;
      return;
    }
    const description = `${error.code}: ${error.message}`;
    this.failures += 1;
    const { code } = error;
    const advice =
      code === "DATA_UNAVAILABLE" ? ". Use --node to specify a rollup node that has this data or a later state." : "";
    // If the node never started, the RPC URL is more likely wrong than temporarily down, so do not retry.
    const maxRetries = this.runner.node === undefined ? 0 : MAX_RETRIES;
    if (!error.retriable || this.failures > maxRetries) {
      return this.fail(new TaskError(`${description}${advice}`, error));
    }
    if (retryInMs !== undefined) this.plan.say(`  ${description}; trying again`);
  }

  private finish(end: Reexecuted["end"]): void {
    const { found, transactions } = this;
    const validUpTo = this.replica?.at.batch.number ?? 0n;
    this.outcome = { validUpTo, found, transactions, end };
    this.ended.abort();
  }

  private fail(error: unknown): void {
    this.failure = error;
    this.ended.abort();
  }
}
