import { BOT_LEVELS, type BotLevel } from "../../../../../protocol/api/bots";
import { isSample, type HostedGame } from "../../../../../protocol/api/hostedGames";
import type { TextStore } from "../../../chain/journal";
import { parseStored } from "../../../ui/storedJson";

/** This browser's results against the bots of one game. They unlock nothing, so there is no reason to forge them. */
export interface BotRecord {
  readonly games: number;
  readonly wins: number;
  /** The number of wins since the last loss or draw. */
  readonly streak: number;
  readonly bestStreak: number;
  /** The levels that the player has beaten. The bots that are built into a board have no level. */
  readonly beaten: readonly BotLevel[];
  /** The table of the last online game that was counted. */
  readonly table?: string | undefined;
}

export type RecordedGame = Pick<HostedGame, "path" | "id" | "versions">;

/** Returns true if a game can be practiced against bots of three levels, which holds for the turn-based samples. */
export const hasLevels = (game: HostedGame): boolean => isSample(game) && !game.manifest.live;

/** All versions of a game share a record. A sample is known by its name, because it has no ID while a network starts. */
export const recordKey = (game: RecordedGame): string =>
  `bots ${isSample(game) ? game.path : (game.versions?.[0] ?? game.id)}`;

/** Returns the stored record of a game, or undefined if there is none or it is unreadable. */
export function readRecord(storage: TextStore, game: RecordedGame): BotRecord | undefined {
  try {
    const record = parseStored<BotRecord>(storage.getItem(recordKey(game)) ?? "");
    const counts = [record.games, record.wins, record.streak, record.bestStreak];
    const beaten = BOT_LEVELS.filter((level) => record.beaten.includes(level));
    return counts.every((count) => Number.isInteger(count) && count >= 0) ? { ...record, beaten } : undefined;
  } catch {
    return undefined;
  }
}
