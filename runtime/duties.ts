/*
 * The rule for every role that holds a lease: a holder that has been failing at one of its duties for `HAND_OVER_MS`
 * hands over to a ready standby, unless the backoff after the previous handover is still running.
 */
import type { Clock } from "./ports";

/** Time for which a duty must have been failing before its holder hands over. */
export const HAND_OVER_MS = 15_000;
/** Failing time that one millisecond of success cancels. A duty that fails over a third of the time becomes overdue. */
const RECOVERY_RATE = 0.5;

interface Tracked {
  readonly isFailing: boolean;
  /** The failing time as of `at`. */
  readonly failingMs: number;
  readonly at: number;
}

/**
 * Tracks for how long each duty has been failing. A success does not reset that time but reduces it gradually, so a
 * duty that succeeds only now and then still becomes overdue.
 */
export class DutyTracker<Duty extends string> {
  private readonly duties = new Map<Duty, Tracked>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** The duties whose latest result is a failure. */
  get failing(): readonly Duty[] {
    return [...this.duties].filter(([, { isFailing }]) => isFailing).map(([duty]) => duty);
  }

  /** The duties that are failing now, and have accumulated `HAND_OVER_MS` of failing time. */
  get overdue(): readonly Duty[] {
    return this.failing.filter((duty) => this.failingMs(duty) >= HAND_OVER_MS);
  }

  /**
   * Records a duty's state, which counts until the next call for that duty.
   * @param forMs Time for which a failure is known to have lasted already, such as the age of an unanswered request.
   */
  record(duty: Duty, isFailing: boolean, forMs = 0): void {
    const failingMs = Math.max(this.failingMs(duty), isFailing ? forMs : 0);
    this.duties.set(duty, { isFailing, failingMs, at: this.clock.monotonic() });
  }

  /** Returns a duty's accumulated failing time in milliseconds, from 0 to `HAND_OVER_MS`. */
  failingMs(duty: Duty): number {
    const tracked = this.duties.get(duty);
    if (tracked === undefined) return 0;
    const elapsed = this.clock.monotonic() - tracked.at;
    const change = tracked.isFailing ? elapsed : -RECOVERY_RATE * elapsed;
    return Math.max(0, Math.min(HAND_OVER_MS, tracked.failingMs + change));
  }
}
