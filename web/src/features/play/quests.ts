import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { GameQuests, IndexedQuest } from "../../../../protocol/api/indexerApi";
import type { L2Session } from "../../../../sdk/layer2/sequencerApi";
import { ask, chainSeconds, type ServerError } from "../../../../sdk/site/server";
import { requireNetwork, server } from "../../chain/networkState";
import { t } from "../../ui/language";

/** Quests for which one table is counted. */
const MAX_COUNTED = 5;

export const questsPath = (gameId: number, player: string | undefined): string =>
  `/games/${gameId}/quests${player === undefined ? "" : `?player=${player}`}`;

/** Returns the last Unix second in which a game counts: its batch must be final before the quest ends. */
export const countsUntil = ({ until }: IndexedQuest): number => until - requireNetwork().challengeSeconds;

export const isOpen = (quest: IndexedQuest): boolean =>
  quest.left > 0 && countsUntil(quest) > chainSeconds(requireNetwork());

/** Asks the sponsor to count the player's table for the game's quests. Returns a sentence if it will not. */
export function useCounting(
  game: HostedGame,
  { index, players }: L2Session,
  seat: number | undefined,
): string | undefined {
  const problem = useSignal<string | undefined>(undefined);
  useEffect(() => {
    if (seat === undefined || game.manifest.items.length === 0 || !game.isListed) return;
    const count = async (): Promise<void> => {
      const { quests, claimed } = await ask<GameQuests>(server, `/api${questsPath(game.id, players[seat]?.owner)}`);
      const open = quests.filter((quest) => isOpen(quest) && !claimed.includes(quest.id));
      for (const { id } of open.slice(0, MAX_COUNTED))
        await ask(server, "/sponsor/quests", { quest: id, leaf: index, seat }).catch((error: ServerError) => {
          if (error.code !== "NOT_SPONSORED" && error.code !== "UNKNOWN_TABLE") throw error;
        });
    };
    count().catch(
      () => (problem.value = t("This game did not count toward quests, because the site could not sponsor it today.")),
    );
  }, [seat]);
  return problem.value;
}
