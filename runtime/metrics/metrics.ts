import { collectDefaultMetrics } from "prom-client";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { withBuildInfo } from "./buildInfo";
import { CheckMetrics } from "./checkMetrics";
import { RELAYER_METRICS } from "./declared/relayer";
import { SEQUENCER_METRICS } from "./declared/sequencer";
import { SPONSOR_METRICS } from "./declared/sponsor";
import { HttpMetrics } from "./httpMetrics";
import { metricsClass } from "./metricsClass";
import { SignerMetrics } from "./signerMetrics";

/** Label of a lane's direction. */
export const laneLabel = (lane: LaneEnds): string => `${lane.sourceChainId}>${lane.targetChainId}`;

/** Interval at which the event loop's delay is sampled. Each sample wakes the process, and includes this time. */
const LOOP_SAMPLE_MS = 250;

/** All metrics of a process, in one registry. */
export class Metrics extends metricsClass({ ...RELAYER_METRICS, ...SEQUENCER_METRICS, ...SPONSOR_METRICS }) {
  readonly http = new HttpMetrics(this.registry);
  readonly remoteSigners = new SignerMetrics(this.registry);
  readonly checks = new CheckMetrics(this.registry);

  constructor() {
    super(withBuildInfo());
  }

  /** Adds the process metrics of Node.js: CPU, memory, event loop. */
  watchProcess(): void {
    collectDefaultMetrics({ register: this.registry, eventLoopMonitoringPrecision: LOOP_SAMPLE_MS });
  }
}
