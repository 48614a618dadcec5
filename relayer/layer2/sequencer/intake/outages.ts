import type { Clock } from "../../../../runtime/ports";
import { DUTIES, DUTY_NAMES, type Failures } from "../duties";

/** The reasons for which a player's move may be unable to arrive, each with a description for the operator. */
export const OUTAGES = {
  recovering: "the sequencer is starting, stopping or recovering its state",
  standby: "this process is a standby",
  lease: "the sequencer cannot renew its lease in the database",
  stalled: "the write-ahead log or the layer 2 thread is stalled or overloaded",
  layer1: "the sequencer cannot read layer 1",
  full: "the sequencer has no room for moves until more batches are posted",
  unreachable: "the sequencer cannot be reached at its public origin",
} as const;

/** A reason for which a player's move may be unable to arrive. No running session is timed out during an outage. */
export type Outage = keyof typeof OUTAGES;

/** Returns the outage that the first failure to block moves causes, if there is one. */
export function outageOf(failures: Failures): Outage | undefined {
  const duty = DUTY_NAMES.find((each) => failures[each]?.blocksMoves === true);
  return duty && DUTIES[duty].outage;
}

/** Time after which an unfinished write to the log, or an unfinished step of the execution, counts as a stall. */
export const STALL_MS = 2_000;
/** Number of consecutive probes that must have succeeded. */
const PROBES = 3;
/** Time after which a successful probe no longer counts, because the next result is overdue. */
const PROBE_VALID_MS = 4_000;

/** Decides from the results of the probe whether players can reach the sequencer. */
export class Reachability {
  private successes = 0;
  private reportedAt = -Infinity;

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** True if the last three probes succeeded. A missing result counts as a failure. */
  get isReachable(): boolean {
    return this.successes >= PROBES && this.isCurrent();
  }

  record(hasSucceeded: boolean): void {
    this.successes = hasSucceeded ? 1 + (this.isCurrent() ? this.successes : 0) : 0;
    this.reportedAt = this.clock.monotonic();
  }

  private isCurrent(): boolean {
    return this.clock.monotonic() - this.reportedAt <= PROBE_VALID_MS;
  }
}

/** Detects steps that take so long that the moves behind them are held up. */
export class Stalls {
  /** The steps in progress, oldest first. */
  private readonly steps = new Set<{ readonly began: number }>();

  /** @param onEnded Called when a stalled step ends, so that a stall between two checks is not missed. */
  constructor(
    private readonly stallMs: number,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly onEnded: () => void,
  ) {}

  /** The age of the oldest step in milliseconds, or undefined if no step is stalled. */
  get stalledMs(): number | undefined {
    const [oldest] = this.steps;
    const ageMs = oldest === undefined ? 0 : this.clock.monotonic() - oldest.began;
    return ageMs > this.stallMs ? ageMs : undefined;
  }

  /** Runs a step and returns its result. */
  async watch<Result>(run: () => Promise<Result>): Promise<Result> {
    const step = { began: this.clock.monotonic() };
    this.steps.add(step);
    try {
      return await run();
    } finally {
      this.steps.delete(step);
      if (this.clock.monotonic() - step.began > this.stallMs) this.onEnded();
    }
  }
}
