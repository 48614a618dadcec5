import { failureCode } from "../../../runtime/errors";
import type { Log } from "../../../runtime/log/log";
import type { Metrics } from "../../../runtime/metrics/metrics";
import { observeFailure, type LogLines } from "../../../runtime/log/observeFailure";
import type { Clock } from "../../../runtime/ports";
import type { EmitRollup, FollowerEvent } from "./followerEvents";

type Progress = Exclude<FollowerEvent, { readonly kind: "failed" }>;
/** The frequent polling events, which update metrics but are not logged. */
type Gauged = Extract<Progress, { readonly kind: "followed" | "certified_on_chain" }>;
type Logged = Exclude<Progress, Gauged>;

const LINES: LogLines<Logged["kind"]> = {
  batch_applied: ["debug", "batch re-executed"],
  catching_up: ["info", "catching up with layer 2"],
  batch_invalid: ["error", "invalid batch found"],
  invalid_batch_final: ["error", "invalid batch became final"],
  rolled_back: ["warn", "batches rolled back by layer 1"],
  frozen: ["error", "rollup frozen"],
  proof_committed: ["warn", "fraud proof committed"],
  fraud_proven: ["warn", "fraud proven"],
  proof_rejected: ["error", "fraud proof rejected"],
  reward_withdrawn: ["info", "reward withdrawn"],
  freeze_sent: ["warn", "abandoned rollup frozen"],
  certificate_signed: ["info", "batch certified"],
  certifying_rejected: ["error", "batch not certified: conflicts with an earlier signature"],
  certificates_collected: ["debug", "certificates collected"],
  peer_misbehaved: ["warn", "peer misbehaved"],
  certified: ["info", "certificate sent"],
  snapshot_written: ["info", "snapshot written"],
  snapshot_rejected: ["warn", "snapshot rejected"],
};

/** Writes rollup events to the log and metrics. */
export function rollupObserver(deps: {
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Pick<Clock, "now">;
  readonly chainId: bigint;
}): EmitRollup {
  const { log, metrics, clock } = deps;
  const chain = `${deps.chainId}`;
  const progressed = (): void =>
    metrics.lastProgress.set({ part: "rollup", scope: chain }, Math.floor(clock.now() / 1_000));
  // Set an initial value, so that an alert also fires for a node that never makes any progress.
  progressed();
  return (event) => {
    if (event.kind === "failed") return observeFailure(deps, event.part, event);
    if (event.kind === "followed") progressed();
    if (event.kind === "followed" || event.kind === "certified_on_chain") return gauge(metrics, chain, event);
    count(metrics, chain, event);
    const [level, message] = LINES[event.kind];
    log[level](fieldsOf(event), message);
  };
}

/** Fields of an event's log line, without the data of batches. */
function fieldsOf(event: Logged): object {
  switch (event.kind) {
    case "batch_invalid": {
      const { batch, segment } = event.proof;
      return { kind: event.kind, number: batch.batch.number, batchHash: batch.hash, segment };
    }
    case "rolled_back":
      return { kind: event.kind, to: event.to.batch.number, from: event.from };
    default:
      return event;
  }
}

function gauge(metrics: Metrics, chain: string, event: Gauged): void {
  if (event.kind === "certified_on_chain") {
    return metrics.rollupBatch.set({ chain, state: "certified" }, Number(event.number));
  }
  metrics.rollupBatch.set({ chain, state: "applied" }, Number(event.number));
  metrics.rollupBatch.set({ chain, state: "final" }, Number(event.final));
  metrics.rollupBatch.set({ chain, state: "latest" }, Number(event.latest));
  metrics.rollupQueue.set({ chain }, Number(event.queueLength));
  metrics.rollupWaiting.set({ chain }, Number(event.waiting));
  metrics.rollupFrozen.set({ chain }, event.frozen ? 1 : 0);
}

function count(metrics: Metrics, chain: string, event: Logged): void {
  switch (event.kind) {
    case "batch_applied":
      metrics.batchesApplied.inc({ chain });
      return metrics.rollupTransactions.inc({ chain }, event.transactions);
    case "batch_invalid":
      return metrics.invalidBatches.inc({ chain });
    case "invalid_batch_final":
      return metrics.invalidFinal.inc({ chain });
    case "rolled_back":
      return metrics.rollbacks.inc({ chain });
    case "fraud_proven":
      return metrics.fraudsProven.inc({ chain });
    case "proof_rejected":
      return metrics.rejections.inc({ part: "challenger", code: event.reason });
    case "certificate_signed":
      return metrics.certificatesSigned.inc({ chain });
    case "certifying_rejected":
      return metrics.rejections.inc({ part: "certifier", code: failureCode(event.error) });
    case "peer_misbehaved":
      return metrics.rejections.inc({
        part: "certificate collector",
        code: event.reason.toUpperCase().replaceAll(" ", "_"),
      });
    case "certified":
      metrics.rollupBatch.set({ chain, state: "certified" }, Number(event.number));
      return metrics.certificatesSent.inc({ chain });
  }
}
