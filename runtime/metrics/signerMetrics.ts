import { SIGNER_METRICS } from "./declared/signers";
import { metricsClass } from "./metricsClass";

/** The metrics of a process's remote signers. */
export class SignerMetrics extends metricsClass(SIGNER_METRICS) {}
