import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";

/*
 * A board plays some moves by itself, such as revealing a dice roll, and any move ends a player's extra time. A page that
 * was left open during an outage would thus give its player only one normal turn for the choice that follows.
 */

/** A player who has waited this many seconds longer than a normal turn may have left. */
const AWAY_SECONDS = 30;
/** The board is released this many seconds before the extra time ends, because its own move is better than none. */
const RELEASE_SECONDS = 600;

type Turn = Pick<L2Session, "moveSeconds" | "extraTimeUntil">;

/**
 * Returns true if the board must not move until the player confirms that they are back.
 * @param waitedSeconds The time from the player's last action to the beginning of this turn.
 * @param now The chain's time in Unix seconds.
 */
export function mayBeAway({ moveSeconds, extraTimeUntil }: Turn, waitedSeconds: number, now: number): boolean {
  if (extraTimeUntil === undefined || now >= Number(extraTimeUntil) - RELEASE_SECONDS) return false;
  return waitedSeconds > moveSeconds + AWAY_SECONDS;
}
