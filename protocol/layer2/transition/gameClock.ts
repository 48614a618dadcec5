/**
 * A period in which game moves are halted. Transactions with a timestamp in [from, to) cannot call a game's rules
 * contract, and the game clock that measures deadlines is paused. Mirrors `MovesHalts.sol`.
 */
export interface Halt {
  readonly from: bigint;
  readonly to: bigint;
  /** The total duration of all earlier halts, in seconds. */
  readonly before: bigint;
}

export const NO_HALT: Halt = { from: 0n, to: 0n, before: 0n };

export function isHalted({ from, to }: Halt, time: bigint): boolean {
  return from <= time && time < to;
}

/**
 * Converts a Unix time to the game clock, which excludes the time during which moves were halted. Session deadlines are
 * measured on the game clock.
 */
export function gameTime({ from, to, before }: Halt, time: bigint): bigint {
  return time - before - (time > from ? (time < to ? time : to) - from : 0n);
}

/**
 * Converts a deadline on the game clock to Unix time. Returns the last Unix second at which the game clock equals
 * `deadline`, assuming that no further halt begins before then.
 */
export function unixTime({ from, to, before }: Halt, deadline: bigint): bigint {
  const time = deadline + before;
  return time < from ? time : time + to - from;
}
