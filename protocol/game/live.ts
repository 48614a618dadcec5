/*
 * The limits of real-time games, whose rules inherit `LiveGame`. A match is simulated in ticks by a site's referee and
 * by each player's page. See `docs/specification/real-time.md`.
 */

/** The number of ticks in one second of a match. */
export const TICKS_PER_SECOND = 30;
/** The duration of one tick, in milliseconds. */
export const TICK_MS = 1_000 / TICKS_PER_SECOND;
/** The length of the countdown once all seats are present. A longer time until the start means that a seat is absent. */
export const COUNTDOWN_SECONDS = 3;
/** The number of ticks within which a match must end. A longer match gets no verdict. */
export const MAX_TICKS = 9_000;
/** The gas limit of each call to `begin`, `tick` or `standing`. It does not depend on the game's `callGas`. */
export const TICK_GAS = 50_000;
/** The input of a seat from which the referee has received nothing for half a second. It is also the largest input. */
export const ABSENT = 0xffff;
/** The smallest and the largest number of players in a match. */
export const LIVE_SEATS = { min: 2, max: 4 } as const;
/** The gas limit with which a real-time game is registered. It covers the verification of a verdict for four seats. */
export const LIVE_CALL_GAS = 22_000;

/**
 * The settings of every real-time table. Its only move is the verdict, so `moveSeconds` is the time after which a match
 * without a verdict is refunded. It allows items because `LiveGame` starts only through `startWithItems`.
 */
export const LIVE_TABLE = { moveSeconds: 600, lifeSeconds: 60_000, allowsItems: true } as const;

/** Returns true if a table has the settings of `LIVE_TABLE`. A site's lobby reserves them for real-time games. */
export function isLiveTable(table: { moveSeconds: number; lifeSeconds: number; allowsItems: boolean }): boolean {
  const { moveSeconds, lifeSeconds, allowsItems } = table;
  return allowsItems && moveSeconds === LIVE_TABLE.moveSeconds && lifeSeconds === LIVE_TABLE.lifeSeconds;
}

/** The sum of the percentages in a verdict, which is also the length of each of a lock's hash chains. */
export const TOTAL_PERCENT = 100;
const BPS_PER_PERCENT = 100;
/** The length of a lock, and of each hash in a verdict, in bytes. */
export const LOCK_BYTES = 32;

/**
 * Rounds the shares that `standing` returns down to whole percents, and gives the remainder to the first of the largest
 * shares.
 *
 * @param shareBps One share per seat in basis points, which sum to 10,000.
 */
export function percentsOf(shareBps: readonly bigint[]): readonly number[] {
  const shares = shareBps.map(Number);
  const percents = shares.map((bps) => Math.floor(bps / BPS_PER_PERCENT));
  const remainder = TOTAL_PERCENT - percents.reduce((sum, percent) => sum + percent, 0);
  const largest = shares.indexOf(Math.max(...shares));
  return percents.map((percent, seat) => (seat === largest ? percent + remainder : percent));
}

/** Returns each seat's percentage in a verdict. It does not verify the verdict, which `LiveGame.play` does. */
export function percentsIn(verdict: Uint8Array): readonly number[] {
  const seats = verdict.length / (1 + LOCK_BYTES);
  return [...verdict.subarray(0, seats)];
}

/** Returns each seat's share of the pot in a verdict, in basis points. */
export function sharesIn(verdict: Uint8Array): readonly number[] {
  return percentsIn(verdict).map((percent) => percent * BPS_PER_PERCENT);
}
