import { metricsClass } from "../../runtime/metrics/metricsClass";
import { PROXY_METRICS } from "./declaredMetrics";

/** The reverse proxy's own metrics. */
export class ProxyMetrics extends metricsClass(PROXY_METRICS) {}
