import { signal } from "@preact/signals";
import { botName } from "../../../account/knownNames";
import { t } from "../../../ui/language";
import { readRecord, type BotRecord, type RecordedGame } from "./botRecords";

/** Changes whenever this page stores a record. */
export const recordRevision = signal(0);

/** Returns this browser's record of a game. A component that calls this re-renders when a game is recorded. */
export function botRecordOf(game: RecordedGame): BotRecord | undefined {
  void recordRevision.value;
  return readRecord(localStorage, game);
}

/** Names the hardest level that the player has beaten. */
export function recordTitle({ beaten }: BotRecord): string {
  const hardest = beaten.at(-1);
  return hardest ? t("{name} beaten", { name: botName(hardest) }) : t("Against bots");
}

export const recordText = (record: BotRecord): string =>
  t("{wins} of {games} won · Streak {streak} · Best {bestStreak}", { ...record });
