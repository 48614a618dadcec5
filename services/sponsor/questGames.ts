import type { QuestProgress } from "../../protocol/api/siteNetwork";

/** A quest's requirements, as stored in `GameQuests`. */
export interface Requirements {
  readonly played: bigint;
  readonly won: bigint;
  readonly achievements: bigint;
}

/** A finished game that counts towards a quest. Large numbers are decimal strings. */
export interface Counted {
  readonly opening: string;
  readonly hasWon: boolean;
  readonly achievements: string;
  /** Call data of `recordLayer2Session`. */
  readonly proof: string;
}

export const sumOf = (games: readonly Counted[]): Omit<QuestProgress, "quest" | "pending"> => ({
  played: games.length,
  won: games.filter(({ hasWon }) => hasWon).length,
  achievements: `${games.reduce((bits, game) => bits | BigInt(game.achievements), 0n)}`,
});

/**
 * Returns the total number of games, wins and achievements that a quest still requires. A game is stored only if it
 * lowers this number.
 */
export function lacking({ played, won, achievements }: Requirements, games: readonly Counted[]): number {
  const sum = sumOf(games);
  const bits = (achievements & ~BigInt(sum.achievements)).toString(2).replaceAll("0", "").length;
  return Math.max(0, Number(played) - sum.played) + Math.max(0, Number(won) - sum.won) + bits;
}
