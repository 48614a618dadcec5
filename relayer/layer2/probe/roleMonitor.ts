import type { Context } from "../../role/role";
import type { RoleReport, SequencerEvent } from "../sequencer/sequencerEvents";

/** The route at which a sequencer's process serves its `RoleStatus`. */
export const ROLE_STATUS_PATH = "/role";
/** Time without a report after which the layer 2 thread is taken to have lost its role. It equals the log's lease. */
const REPORT_TIMEOUT_MS = 5_000;
const CHECK_MS = 500;

const UNKNOWN: RoleReport = { role: "recovering", term: 0, holdsLease: false, isReady: false, lagSeconds: 0 };

/** A sequencer's role, and the number of times that it has found acknowledged frames missing from its log. */
export interface RoleStatus extends RoleReport {
  readonly lostFrames: number;
}

/** Tracks the sequencer's role in the main thread, which also has to act if the layer 2 thread hangs or exits. */
export class RoleMonitor {
  status: RoleStatus = { ...UNKNOWN, lostFrames: 0 };
  private reportedAt = -Infinity;

  /** @param onSteppedDown Called when the process stops being the leader. */
  constructor(
    private readonly deps: Pick<Context, "log" | "metrics" | "clock">,
    private readonly onSteppedDown: () => void,
  ) {
    // Prometheus can compute an increase only for a series that existed before.
    deps.metrics.l2FramesLost.inc(0);
  }

  /**
   * True if this process may hold the posting account's lease. That includes a recovery, which may be waiting for this
   * process's challenger to remove an invalid batch.
   */
  get maySend(): boolean {
    return this.status.holdsLease;
  }

  /** Takes note of an event from the layer 2 thread. */
  observe(event: SequencerEvent): void {
    if (event.kind === "role") this.update(event.report);
    if (event.kind === "frames_lost") this.status = { ...this.status, lostFrames: this.status.lostFrames + 1 };
  }

  /** Forgets the role, because the thread has exited. */
  reset(): void {
    this.update(UNKNOWN);
  }

  /** Forgets the role whenever the thread stops reporting it, until `signal` aborts. Only a shared log needs this. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.deps;
    while (!signal.aborted) {
      if (clock.monotonic() - this.reportedAt > REPORT_TIMEOUT_MS) this.reset();
      await clock.sleep(CHECK_MS, signal).catch(() => undefined);
    }
  }

  private update(report: RoleReport): void {
    const { log, metrics, clock } = this.deps;
    const before = this.status;
    const { role, term, isReady, lagSeconds } = report;
    this.status = { ...before, ...report };
    this.reportedAt = clock.monotonic();
    metrics.l2Leader.set(Number(role === "leader"));
    metrics.l2Term.set(term);
    metrics.l2StandbyReady.set(Number(role === "standby" && isReady));
    metrics.l2StandbyLag.set(lagSeconds);
    // Only the leader knows these, and old values would look like batches that are never posted.
    if (role === "standby") for (const stage of ["sealed", "posted"]) metrics.l2Batch.remove({ stage });
    if (role !== before.role) log.info({ role, term }, "sequencer role changed");
    if (role === "standby" && isReady && !before.isReady) log.info("standby ready");
    if (before.role === "leader" && role !== "leader") this.onSteppedDown();
  }
}
