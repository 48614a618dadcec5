import type { BotLevel } from "../../../../../protocol/api/bots";
import type { TextStore } from "../../../chain/journal";
import { parseStored } from "../../../ui/storedJson";
import { UserFacingError } from "../../../ui/userFacingError";
import { readRecord, recordKey, type BotRecord, type RecordedGame } from "./botRecords";

const NO_GAMES: BotRecord = { games: 0, wins: 0, streak: 0, bestStreak: 0, beaten: [] };

export interface BotGame {
  readonly hasWon: boolean;
  readonly level?: BotLevel | undefined;
  /** The name of an online game's table, which keeps a second tab from counting the game again. */
  readonly table?: string;
}

function isNewer(text: string): boolean {
  try {
    parseStored(text);
    return false;
  } catch (error) {
    return error instanceof UserFacingError;
  }
}

/** Adds a finished game against bots to this browser's record. A corrupt record is copied aside and starts again. */
export function recordBotGame(storage: TextStore, game: RecordedGame, { hasWon, level, table }: BotGame): void {
  const text = storage.getItem(recordKey(game));
  if (text !== null && isNewer(text)) return;
  const stored = readRecord(storage, game);
  const old = stored ?? NO_GAMES;
  if (table !== undefined && table === old.table) return;
  const streak = hasWon ? old.streak + 1 : 0;
  const record: BotRecord = {
    games: old.games + 1,
    wins: old.wins + Number(hasWon),
    streak,
    bestStreak: Math.max(old.bestStreak, streak),
    beaten: hasWon && level !== undefined ? [...old.beaten, level] : old.beaten,
    table: table ?? old.table,
  };
  try {
    if (stored === undefined && text !== null) storage.setItem(`unreadable ${recordKey(game)}`, text);
    storage.setItem(recordKey(game), JSON.stringify(record));
  } catch {
    // If the storage is full, the player can still play, but the record stays as it was.
  }
}
