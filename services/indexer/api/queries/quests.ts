import type { GameQuests } from "../../../../protocol/api/indexerApi";
import type { IndexerStore } from "../../indexerStore";

export const MAX_QUESTS = 20;

/**
 * Returns a game's newest quests, with a player's claims and achievements. A retired game pays no quests, so only those
 * that the player has already claimed are listed for it.
 */
export async function questsOf(store: IndexerStore, gameId: number, player: string | undefined): Promise<GameQuests> {
  const quests = [...(await store.entitiesUnder("quest", `${gameId}:`, undefined, MAX_QUESTS)).values()];
  const rewarded = await store.entities(
    "rewarded",
    quests.map(({ id }) => `${id}:${player}`),
  );
  const claimed = [...rewarded.keys()].map((id) => Number.parseInt(id));
  const game = await store.entity("game", gameId);
  return {
    quests: game?.isRetired ? quests.filter(({ id }) => claimed.includes(id)) : quests,
    claimed,
    achievements: (await store.entity("achieved", `${gameId}:${player}`)) ?? "0",
  };
}
