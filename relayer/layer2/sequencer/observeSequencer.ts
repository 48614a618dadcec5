import type { Log } from "../../../runtime/log/log";
import type { Metrics } from "../../../runtime/metrics/metrics";
import type { Clock } from "../../../runtime/ports";
import { observeFailure } from "../../../runtime/log/observeFailure";
import { unreachable } from "../../../runtime/unreachable";
import { describeFailures } from "./duties";
import type { EmitSequencer, SequencerEvent } from "./sequencerEvents";

const PART = "sequencer";
const RESERVE_REMEDY =
  "Only withdrawals, games in progress and the L1 queue continue. Send BNB to the sequencer's account, whose address " +
  "`status` shows.";

/** Writes sequencer events to the log and metrics. */
export function sequencerObserver(deps: {
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Pick<Clock, "now">;
}): EmitSequencer {
  const { log, metrics, clock } = deps;
  const progress = (scope: string): void =>
    metrics.lastProgress.set({ part: PART, scope }, Math.floor(clock.now() / 1_000));
  return (event: SequencerEvent): void => {
    switch (event.kind) {
      case "recovered":
        log.info(event, "layer 2 recovered from its log");
        return progress("recovery");
      case "rebased":
        metrics.l2Rebases.inc();
        log.warn(event, "batches rebased: transactions executed again on another parent");
        return;
      case "accepted":
        metrics.l2Transactions.inc(event.count);
        metrics.l2Waiting.set(event.waiting);
        return progress("transactions");
      case "transaction_rejected":
        metrics.l2Rejections.inc({ code: event.code });
        return;
      case "sealed":
        metrics.l2Batch.set({ stage: "sealed" }, Number(event.batch));
        log.debug(event, "batch sealed");
        return;
      case "posted":
        metrics.l2Batch.set({ stage: "posted" }, Number(event.batch));
        metrics.l2PostingGas.inc(Number(event.gasUsed));
        metrics.l2PostingBlobs.inc(event.blobs);
        log.info(event, "batch posted");
        return progress("posting");
      case "progressed":
        for (const stage of ["sealed", "posted"] as const) metrics.l2Batch.set({ stage }, Number(event[stage]));
        return;
      case "confirmed":
        metrics.l2Batch.set({ stage: "certified" }, Number(event.certified));
        metrics.l2Batch.set({ stage: "final" }, Number(event.final));
        return;
      case "blobs_proven":
        metrics.l2BlobProving.set(event.milliseconds / 1_000);
        log.debug(event, "blobs proven");
        return;
      case "posting_rejected":
        metrics.rejections.inc({ part: PART, code: event.error });
        log.warn(event, "batch rejected by layer 1");
        return;
      case "rolled_back":
        metrics.l2Batch.set({ stage: "posted" }, Number(event.to));
        log.warn(event, "layer 1 rolled back");
        return;
      case "checkpointed":
        log.info(event, "checkpoint written");
        return;
      case "funds":
        metrics.l2OnReserve.set(event.isOnReserve ? 1 : 0);
        if (!event.isOnReserve) return log.info(event, "sequencer has gas for free transactions");
        return log.warn({ ...event, alert: true, detail: RESERVE_REMEDY }, "sequencer is down to its gas reserve");
      case "unknown_fork":
        if (event.activatesAt === undefined) return log.info("gas limits resumed");
        return log.warn(event, "gas limits suspended because of an unknown hard fork");
      case "failed":
        return observeFailure(deps, PART, event);
      default:
        return observeFailover(deps, event);
    }
  };
}

function observeFailover(
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
  event: SequencerEvent & { readonly kind: "role" | "session_ended" | "handed_over" | "frames_lost" | "left_unposted" },
): void {
  switch (event.kind) {
    case "role":
      // `RoleMonitor` reports the role, because it must also do so when no events arrive.
      return;
    case "session_ended":
      // Only a leader reads the balance.
      metrics.l2OnReserve.set(0);
      if (event.reason === "replaced") return log.info(event, "standby restarts from a checkpoint");
      return log.warn(event, "sequencer stepped down");
    case "handed_over":
      for (const duty of event.duties) metrics.l2HandOvers.inc({ duty });
      return log.warn({ ...event, reason: describeFailures(event.duties) }, "sequencer handed over to a standby");
    case "frames_lost":
      metrics.l2FramesLost.inc();
      return log.error(event, "acknowledged frames are missing from the log");
    case "left_unposted":
      return log.warn(event, "stopping with unposted batches");
    default:
      return unreachable(event);
  }
}
