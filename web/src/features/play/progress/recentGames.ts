import { signal } from "@preact/signals";
import type { GameResult } from "../../../../../protocol/api/indexerApi";
import type { QuestProgress } from "../../../../../protocol/api/siteNetwork";
import { sumOf, type QuestGame } from "../../../../../protocol/game/questProgress";

/** An online game that counts, and whose end the player has seen before it was on chain. */
export interface RecentGame extends QuestGame, Pick<GameResult, "table" | "sessionId" | "seats" | "shares"> {
  /** The ID of the game's first version. */
  readonly gameId: number;
  /** The player whom `hasWon` and `achievements` describe. */
  readonly owner: string | undefined;
}

/**
 * This page's latest games, oldest first. A quick rematch ends before the previous game is indexed, so its expected
 * figures depend on both. The servers report which games they have counted, so an old entry does no harm.
 */
export const recentGames = signal<readonly RecentGame[]>([]);

/** Returns a player's quest progress as it will be once the sponsor has counted these games. */
export function expectedProgress(
  progress: QuestProgress,
  games: readonly (QuestGame & Pick<RecentGame, "sessionId">)[],
) {
  const uncounted = games.filter(({ sessionId }) => progress.pending.includes(sessionId));
  return { ...sumOf(uncounted, progress), isPending: uncounted.length > 0 };
}
