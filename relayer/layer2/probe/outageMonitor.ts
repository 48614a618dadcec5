import { TimedOut, within } from "../../../runtime/async/abort";
import { describeError } from "../../../runtime/errors";
import type { Context } from "../../role/role";
import { DUTY_NAMES, type Duty } from "../sequencer/duties";
import { OUTAGES, type Outage } from "../sequencer/intake/outages";

/** The route at which a sequencer's process serves its `TimeoutStatus`. */
export const TIMEOUT_STATUS_PATH = "/timeouts";
const INTERVAL_MS = 1_000;
const RESPONSE_TIMEOUT_MS = 2_000;
/** An outage is logged once it has lasted this long, so that an ordinary start logs no warning. */
const LOG_AFTER_MS = 10_000;

/** Returns false if there is no outage, or if the process runs no timeouts only because it is a standby. */
const isFault = <Cause extends string>(outage: Cause | undefined): outage is Cause =>
  outage !== undefined && outage !== "standby";

/** What the sequencer reports about itself after each probe. */
export interface SequencerHealth {
  readonly outage: Outage | undefined;
  readonly failing: readonly Duty[];
}

/** Whether a sequencer times out overdue sessions. */
export interface TimeoutStatus {
  /** The reason why timeouts are suspended. It is absent while they run. */
  readonly outage?: Outage | undefined;
  /** The duties at which the sequencer is failing. It is absent if there are none. */
  readonly failing?: readonly Duty[] | undefined;
  /** The origin that is probed. It is absent if none is configured. */
  readonly origin?: string | undefined;
  /** The reason why the latest probe failed. It is absent if the probe succeeded. */
  readonly probeError?: string | undefined;
}

export interface OutageMonitorDeps extends Pick<Context, "log" | "metrics" | "clock"> {
  /** The public origin, and a function that rejects unless the sequencer responds there. */
  readonly probe: { readonly origin: string; readonly send: (signal: AbortSignal) => Promise<void> } | undefined;
  /** Passes a probe's result to the L2 thread, and resolves to the sequencer's current health. */
  readonly report: (hasSucceeded: boolean, signal: AbortSignal) => Promise<SequencerHealth>;
}

/**
 * Probes the sequencer's public origin once a second, and reports outages and failing duties. It runs in the
 * main thread, so it also reports an L2 thread that hangs.
 */
export class OutageMonitor {
  status: TimeoutStatus;
  private current: { readonly since: number; isLogged: boolean } | undefined;

  constructor(private readonly deps: OutageMonitorDeps) {
    this.status = { outage: "recovering", origin: deps.probe?.origin };
    // Prometheus can compute an increase only for a series that existed before.
    for (const cause of Object.keys(OUTAGES).filter(isFault)) deps.metrics.l2TimeoutsSuspended.inc({ cause }, 0);
    for (const duty of DUTY_NAMES) {
      deps.metrics.l2DutyFailing.inc({ duty }, 0);
      deps.metrics.l2HandOvers.inc({ duty }, 0);
    }
  }

  /** Runs until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, metrics } = this.deps;
    while (!signal.aborted) {
      const began = clock.monotonic();
      const status = await this.check(signal);
      if (signal.aborted) return;
      this.update(status);
      await clock.sleep(Math.max(0, began + INTERVAL_MS - clock.monotonic()), signal).catch(() => undefined);
      const seconds = (clock.monotonic() - began) / 1_000;
      if (isFault(status.outage)) metrics.l2TimeoutsSuspended.inc({ cause: status.outage }, seconds);
      if (status.outage === "standby") continue;
      for (const duty of status.failing ?? []) metrics.l2DutyFailing.inc({ duty }, seconds);
    }
  }

  private async check(signal: AbortSignal): Promise<TimeoutStatus> {
    const { probe, report } = this.deps;
    const probeError =
      probe && (await within(RESPONSE_TIMEOUT_MS, signal, probe.send).then(() => undefined, describeError));
    const { outage, failing } = await within(RESPONSE_TIMEOUT_MS, signal, (until) =>
      report(probeError === undefined, until),
    ).catch((error: unknown): SequencerHealth =>
      error instanceof TimedOut ? { outage: "stalled", failing: ["execute"] } : { outage: "recovering", failing: [] },
    );
    return { outage, failing: failing.length > 0 ? failing : undefined, origin: probe?.origin, probeError };
  }

  private update(status: TimeoutStatus): void {
    const { clock, log } = this.deps;
    this.status = status;
    if (!isFault(status.outage)) {
      if (this.current?.isLogged === true) log.info("timeouts resumed");
      this.current = undefined;
      return;
    }
    this.current ??= { since: clock.monotonic(), isLogged: false };
    if (this.current.isLogged || clock.monotonic() - this.current.since < LOG_AFTER_MS) return;
    this.current.isLogged = true;
    log.warn({ ...status, reason: OUTAGES[status.outage] }, "timeouts suspended");
  }
}
