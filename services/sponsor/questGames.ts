import { sumOf, type QuestGame } from "../../protocol/progress/questProgress";

/** A quest's requirements, as stored in `GameQuests`. */
export interface Requirements {
  readonly played: bigint;
  readonly won: bigint;
  readonly achievements: bigint;
}

/** A finished game that counts towards a quest. Large numbers are decimal strings. */
export interface Counted extends QuestGame {
  readonly opening: string;
  /** Call data of `recordLayer2Session`. */
  readonly proof: string;
}

/**
 * Returns the total number of games, wins and achievements that a quest still requires. A game is stored only if it
 * lowers this number.
 */
export function lacking({ played, won, achievements }: Requirements, games: readonly Counted[]): number {
  const sum = sumOf(games);
  const bits = (achievements & ~BigInt(sum.achievements)).toString(2).replaceAll("0", "").length;
  return Math.max(0, Number(played) - sum.played) + Math.max(0, Number(won) - sum.won) + bits;
}
