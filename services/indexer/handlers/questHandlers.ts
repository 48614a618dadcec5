import type { GameQuestsAbi } from "../../../protocol/abi/gameQuests";
import { sortable } from "../entities";
import type { Handlers, Occurrence } from "./handler";

const questId = (gameId: unknown, quest: number): string => `${gameId}:${sortable(quest, 10)}`;

function achieve({ changes, text }: Occurrence<"gameId" | "account" | "bits">): void {
  changes.update(
    "achieved",
    `${text("gameId")}:${text("account")}`,
    (bits = "0") => `${BigInt(bits) | BigInt(text("bits"))}`,
  );
}

/** Handlers of `GameQuests`. */
export const QUEST_HANDLERS: Handlers<GameQuestsAbi> = {
  QuestDefined({ changes, args, text, number }) {
    const { until, played, won, claims, achievements, item, amount } = args.terms;
    changes.set("quest", questId(text("gameId"), number("questId")), {
      id: number("questId"),
      until: Number(until),
      played: Number(played),
      won: Number(won),
      achievements,
      item,
      amount,
      left: Number(claims),
    });
    changes.set("questGame", text("questId"), text("gameId"));
  },
  QuestClaimed({ changes, text, number }) {
    // The event does not name the quest's game, and the reward can belong to another one.
    changes.update("questGame", text("questId"), (gameId) => {
      const id = questId(gameId, number("questId"));
      changes.update("quest", id, (quest) => quest && { ...quest, left: quest.left - 1 });
      return gameId;
    });
    changes.set("rewarded", `${text("questId")}:${text("account")}`, true);
  },
  AchievementsEarned: achieve,
  AchievementsGranted: achieve,
};
