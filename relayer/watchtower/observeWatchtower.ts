import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import type { Clock } from "../../runtime/ports";
import { observeFailure } from "../../runtime/log/observeFailure";
import { unreachable } from "../../runtime/unreachable";
import type { EmitWatchtower, WatchtowerEvent } from "./watchtowerEvents";

const PART = "watchtower";

/** Writes watchtower events to the log and metrics. */
export function watchtowerObserver(deps: {
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Pick<Clock, "now">;
}): EmitWatchtower {
  const { log, metrics, clock } = deps;
  return (event: WatchtowerEvent): void => {
    switch (event.kind) {
      case "state_stored":
        metrics.statesStored.inc({ chain: `${event.chainId}` });
        log.info(event, "channel state stored");
        return;
      case "state_rejected":
        metrics.rejections.inc({ part: PART, code: event.code });
        log.debug(event, "channel state rejected");
        return;
      case "stale_challenge":
        metrics.staleChallenges.inc({ chain: `${event.chainId}` });
        log.warn(event, "stale challenge");
        return;
      case "responded":
        metrics.challengeResponses.inc({ chain: `${event.chainId}` });
        log.info(event, "challenge answered");
        return;
      case "response_rejected":
        metrics.rejections.inc({ part: PART, code: event.reason });
        log.error(event, "challenge response rejected");
        return;
      case "response_missed":
        metrics.challengesMissed.inc({ chain: `${event.chainId}` });
        log.error(event, "challenge missed");
        return;
      case "forgotten":
        log.info(event, "closed channel dropped");
        return;
      case "polled":
        metrics.channelsWatched.set({ chain: `${event.chainId}` }, event.watched);
        metrics.lastProgress.set({ part: PART, scope: `${event.chainId}` }, Math.floor(clock.now() / 1_000));
        return;
      case "failed":
        return observeFailure(deps, PART, event);
      default:
        return unreachable(event);
    }
  };
}
