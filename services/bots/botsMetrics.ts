import { metricsClass } from "../../runtime/metrics/metricsClass";
import { BOTS_METRICS } from "./declaredMetrics";

/** The metrics of the bots service. */
export class BotsMetrics extends metricsClass(BOTS_METRICS) {}
