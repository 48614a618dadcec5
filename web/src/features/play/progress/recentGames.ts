import { signal } from "@preact/signals";
import type { GameResult } from "../../../../../protocol/api/indexerApi";
import type { QuestGame } from "../../../../../protocol/progress/questProgress";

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
