import { ROOM_ERRORS } from "../../protocol/api/live";
import { CANCEL_REASONS } from "../../protocol/game/liveMessages";
import { metricsClass } from "../../runtime/metrics/metricsClass";
import { LIVE_METRICS } from "./declaredMetrics";

/** The metrics of the referee. */
export class LiveMetrics extends metricsClass(LIVE_METRICS) {
  constructor() {
    super();
    // A series must exist before its first event, or `increase` would miss that event.
    for (const result of ["VERDICT", ...CANCEL_REASONS]) this.matches.inc({ result }, 0);
    for (const reason of ROOM_ERRORS) this.refusals.inc({ reason }, 0);
  }
}
