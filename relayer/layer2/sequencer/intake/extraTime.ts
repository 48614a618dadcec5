import type { SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { MAX_EXTENSIONS, PROMPT_SECONDS, PROTECTED_MOVE_SECONDS } from "../../../../protocol/layer2/transition/turns";

/*
 * An outage lets a player move long after the deadline, when the other players may have stopped watching. The turns that
 * follow therefore get extra time, until each of those players has moved again. See
 * docs/specification/sequencer.md#extra-time-after-a-late-move.
 */

/** A turn that ends more than this many seconds after its deadline is late. Without an outage, it is timed out sooner. */
const LATE_SECONDS = 30n;

type Turn = Pick<SessionLeaf, "deadline" | "moveSeconds" | "extensions">;

const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);

const beginningOf = ({ deadline, moveSeconds }: Turn): bigint => deadline - BigInt(moveSeconds);

/** Returns the numbers of all seats of a session, counted from 0. */
export const allSeats = ({ seats }: SessionLeaf): readonly number[] => [...seats.keys()];

/**
 * Returns the seats whose players may have left, after a running session has changed. A late turn adds every seat, and
 * a seat is removed when its player signs a transaction for it. The result depends only on the session's history, so a
 * replay of the log restores it.
 * @param absent The result for the previous change.
 */
export function absentAfter(absent: readonly number[], before: SessionLeaf, after: SessionLeaf): readonly number[] {
  const seats = isInterrupted(before, after) ? allSeats(after) : absent;
  return seats.filter((seat) => (after.seats[seat]?.nonce ?? 0n) <= (before.seats[seat]?.nonce ?? 0n));
}

/** Returns true if a change has ended a late or restarted turn, or has gone back to an earlier turn. */
function isInterrupted(before: Turn, after: Turn): boolean {
  if (after.extensions > before.extensions) return false;
  const hasEndedRestartedTurn = after.extensions < before.extensions;
  const isRolledBack = after.deadline < before.deadline;
  return hasEndedRestartedTurn || isRolledBack || beginningOf(after) > before.deadline + LATE_SECONDS;
}

/**
 * Returns the last second, on the game clock, in which a timeout is rejected for a turn with extra time. Any later
 * timeout restarts the turn if it has a restart left. Waiting longer would not help, because a player could then force
 * the timeout through layer 1.
 */
export function heldUntil(turn: Turn): bigint {
  return max(turn.deadline + PROMPT_SECONDS, beginningOf(turn) + BigInt(PROTECTED_MOVE_SECONDS));
}

/**
 * Returns the last second, on the game clock, in which a turn with extra time cannot be lost on time. It assumes that
 * each remaining restart happens as early as possible.
 */
export function extraTimeUntil(turn: Turn): bigint {
  const { deadline, moveSeconds, extensions } = turn;
  if (extensions >= MAX_EXTENSIONS) return heldUntil(turn);
  const restartedAt = heldUntil(turn) + 1n;
  const seconds = max(2n * (restartedAt - deadline), BigInt(moveSeconds));
  return extraTimeUntil({ deadline: restartedAt + seconds, moveSeconds, extensions: extensions + 1 });
}
