import type { Log } from "../../runtime/log/log";
import { laneLabel, type Metrics } from "../../runtime/metrics/metrics";
import { observeFailure, type LogLines } from "../../runtime/log/observeFailure";
import type { Clock } from "../../runtime/ports";
import { failureCode } from "../../runtime/errors";
import type { CassiniEvent, Emit, Part } from "./cassiniEvents";

type Progress = Exclude<CassiniEvent, { readonly kind: "failed" }>;

const LINES: LogLines<Progress["kind"]> = {
  watched: ["debug", "blocks processed"],
  read_ahead: ["debug", "unproven logs stored"],
  logs_rejected: ["warn", "logs do not match the proven state"],
  recovering: ["info", "recovering own signatures from peers"],
  recovered: ["info", "own signatures recovered"],
  signed: ["info", "header signed"],
  signing_rejected: ["error", "header not signed: conflicts with an earlier signature"],
  collected: ["debug", "signatures collected"],
  peer_misbehaved: ["warn", "peer misbehaved"],
  delivering: ["debug", "delivery started"],
  delivered: ["info", "delivery executed"],
  overtaken: ["debug", "another relayer delivered first"],
  delivery_failed: ["warn", "delivery failed"],
  delivery_stuck: ["error", "lane stuck: the target rejects every delivery"],
  epoch_published: ["info", "epoch published"],
  publication_rejected: ["error", "epoch publication rejected"],
  active_set_entered: ["info", "standby validator entered the active set"],
  liveness_called: ["info", "liveness transaction sent"],
  liveness_rejected: ["error", "liveness transaction rejected"],
  rotation_stuck: ["error", "gateway cannot rotate to the next epoch"],
  rotation_signed: ["info", "rotation signed"],
  rotation_delivered: ["info", "rotation delivered"],
};

/** Maps each event that indicates progress to the background loop that made the progress. */
const WORKING: Partial<Record<Progress["kind"], Part>> = {
  watched: "watcher",
  read_ahead: "watcher",
  signed: "attestor",
  collected: "collector",
  delivered: "deliverer",
  overtaken: "deliverer",
  epoch_published: "epoch publisher",
  liveness_called: "liveness",
  rotation_signed: "rotation attestor",
  rotation_delivered: "rotation deliverer",
};

/** Writes lane events to the log and metrics. */
export function observer(deps: {
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Pick<Clock, "now">;
}): Emit {
  const { log, metrics, clock } = deps;
  return (event) => {
    if (event.kind === "failed") return observeFailure(deps, event.part, event);
    count(metrics, event);
    const part = WORKING[event.kind];
    if (part !== undefined) {
      const scope = "lane" in event ? laneLabel(event.lane) : `${event.target.chainId}`;
      metrics.lastProgress.set({ part, scope }, Math.floor(clock.now() / 1_000));
    }
    const [level, message] = LINES[event.kind];
    log[level](event, message);
  };
}

function count(metrics: Metrics, event: Progress): void {
  if ("lane" in event) countOfLane(metrics, laneLabel(event.lane), event);
  else countOfGateway(metrics, `${event.target.chainId}`, event);
}

type LaneEvent = Extract<Progress, { readonly lane: unknown }>;

function countOfLane(metrics: Metrics, lane: string, event: LaneEvent): void {
  switch (event.kind) {
    case "logs_rejected":
      return metrics.rejections.inc({ part: "watcher", code: "LOGS_INCOMPLETE" });
    case "signed":
      return metrics.headersSigned.inc({ lane });
    case "signing_rejected":
      return metrics.rejections.inc({ part: "attestor", code: failureCode(event.error) });
    case "collected":
      return metrics.attestationsCollected.inc({ lane, peer: new URL(event.peer).host }, event.signatures);
    case "peer_misbehaved":
      return metrics.rejections.inc({ part: "collector", code: event.reason.toUpperCase() });
    case "delivered":
      metrics.deliveries.inc({ lane, outcome: "delivered" });
      metrics.deliveryGas.inc({ lane }, Number(event.gasUsed));
      if (event.last >= event.first) metrics.messagesDelivered.inc({ lane }, Number(event.last - event.first + 1n));
      return;
    case "overtaken":
      return metrics.deliveries.inc({ lane, outcome: "overtaken" });
    case "delivery_failed":
      return metrics.deliveries.inc({ lane, outcome: "failed" });
    case "delivery_stuck":
      return metrics.rejections.inc({ part: "deliverer", code: "DELIVERY_STUCK" });
  }
}

function countOfGateway(metrics: Metrics, chain: string, event: Exclude<Progress, LaneEvent>): void {
  switch (event.kind) {
    case "epoch_published":
      return metrics.epochsPublished.inc({ chain });
    case "publication_rejected":
      return metrics.rejections.inc({ part: "epoch publisher", code: event.reason });
    case "active_set_entered":
      return metrics.activeSetPromotions.inc({ chain });
    case "liveness_called":
      return metrics.livenessCalls.inc({ chain, call: event.call });
    case "liveness_rejected":
      return metrics.rejections.inc({ part: "liveness", code: event.reason });
    case "rotation_stuck":
      return metrics.rejections.inc({ part: "rotation deliverer", code: event.reason });
    case "rotation_signed":
      return metrics.rotationsSigned.inc({ chain });
    case "rotation_delivered":
      return metrics.rotationsDelivered.inc({ chain });
  }
}
