import { botName } from "../../../account/knownNames";
import { t } from "../../../ui/language";
import type { BotRecord } from "./botRecords";

/** Names the hardest level that the player has beaten. */
export function recordTitle({ beaten }: BotRecord): string {
  const hardest = beaten.at(-1);
  return hardest ? t("{name} beaten", { name: botName(hardest) }) : t("Against bots");
}

export const recordText = (record: BotRecord): string =>
  t("{wins} of {games} won · Streak {streak} · Best {bestStreak}", { ...record });
