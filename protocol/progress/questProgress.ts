import type { QuestProgress } from "../api/siteNetwork";

/** What one finished game adds to a player's quest progress. */
export interface QuestGame {
  readonly hasWon: boolean;
  /** A bitmap of the achievements that the player earned in the game, as a decimal string. */
  readonly achievements: string;
}

export type QuestTotals = Pick<QuestProgress, "played" | "won" | "achievements">;

const NO_GAMES: QuestTotals = { played: 0, won: 0, achievements: "0" };

/** Returns true if `GameQuests` counts a game as a win, which takes more than an even share of the pot. */
export const isQuestWin = (shares: readonly (number | bigint)[], seat: number): boolean =>
  Number(shares[seat] ?? 0) * shares.length > 10_000;

/** Adds games to a player's totals. */
export const sumOf = (games: readonly QuestGame[], before = NO_GAMES): QuestTotals => ({
  played: before.played + games.length,
  won: before.won + games.filter(({ hasWon }) => hasWon).length,
  achievements: `${games.reduce((bits, game) => bits | BigInt(game.achievements), BigInt(before.achievements))}`,
});

/** Returns a player's progress as it will be once the sponsor has counted those of `games` that it lists as pending. */
export function expectedProgress(
  progress: QuestProgress,
  games: readonly (QuestGame & { readonly sessionId: string })[],
) {
  const uncounted = games.filter(({ sessionId }) => progress.pending.includes(sessionId));
  return { ...sumOf(uncounted, progress), isPending: uncounted.length > 0 };
}
