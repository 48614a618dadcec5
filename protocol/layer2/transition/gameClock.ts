/**
 * A halt of moves: transactions with a clock in [from, to) do not call rules, and the game clock stands still. Twin of
 * `MovesHalts.sol`.
 */
export interface Halt {
  readonly from: bigint;
  readonly to: bigint;
  /** Seconds of all earlier halts together. */
  readonly before: bigint;
}

export const NO_HALT: Halt = { from: 0n, to: 0n, before: 0n };

export function isHalted({ from, to }: Halt, time: bigint): boolean {
  return from <= time && time < to;
}

/** The game clock at `time`: Unix seconds without those of halts. Deadlines of sessions are on this clock. */
export function gameTime({ from, to, before }: Halt, time: bigint): bigint {
  return time - before - (time > from ? (time < to ? time : to) - from : 0n);
}

/** The last Unix second at which the game clock shows `deadline`, unless a later halt comes first. */
export function unixTime({ from, to, before }: Halt, deadline: bigint): bigint {
  const time = deadline + before;
  return time < from ? time : time + to - from;
}
