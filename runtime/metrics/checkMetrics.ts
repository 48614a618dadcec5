import { CHECK_METRICS } from "./declared/checks";
import { metricsClass } from "./metricsClass";

/** The results of a process's checks. */
export class CheckMetrics extends metricsClass(CHECK_METRICS) {}
