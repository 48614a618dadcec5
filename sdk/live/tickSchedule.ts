import { TICK_MS } from "../../protocol/game/live";

/** The delay up to which a late tick does not move the ticks that follow it. */
const TOLERANCE_MS = TICK_MS / 2;

/**
 * Decides when a match's next tick is due. If its owner falls behind, the match slows down. Missed ticks are never run
 * in a burst, because no player could react to them.
 */
export class TickSchedule {
  /** @param dueAt The time of the first tick, in milliseconds on a monotonic clock. */
  constructor(public dueAt: number) {}

  /** Returns true if a tick is due at `now`, and then schedules the next one at least half a tick later. */
  take(now: number): boolean {
    if (now < this.dueAt) return false;
    this.dueAt = Math.max(this.dueAt + TICK_MS, now + TICK_MS - TOLERANCE_MS);
    return true;
  }
}
