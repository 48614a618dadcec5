import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { GameQuests, IndexedQuest } from "../../../../protocol/api/indexerApi";
import type { L2Session } from "../../../../sdk/layer2/sequencerApi";
import { ask, chainSeconds, type ServerError } from "../../../../sdk/site/server";
import { requireNetwork, server } from "../../chain/networkState";
import { t } from "../../ui/language";

/** Maximum number of quests that a single game session is submitted for. */
const MAX_COUNTED = 5;

export const questsPath = (gameId: number, player: string | undefined): string =>
  `/games/${gameId}/quests${player === undefined ? "" : `?player=${player}`}`;

/**
 * Returns the latest time, in Unix seconds, at which a game still counts toward a quest. This is one challenge period
 * before the quest ends, because the game's batch must be final by then.
 */
export const countsUntil = ({ until }: IndexedQuest): number => until - requireNetwork().challengeSeconds;

export const isOpen = (quest: IndexedQuest): boolean =>
  quest.left > 0 && countsUntil(quest) > chainSeconds(requireNetwork());

/**
 * Requests that the sponsor count the player's current table toward the game's quests. Returns an error message if the
 * request fails.
 */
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
      for (const { id } of open.slice(0, MAX_COUNTED)) {
        await ask(server, "/sponsor/quests", { quest: id, leaf: index, seat }).catch((error: ServerError) => {
          if (error.code !== "NOT_SPONSORED" && error.code !== "UNKNOWN_TABLE") throw error;
        });
      }
    };
    count().catch(() => {
      problem.value = t("This game did not count toward quests, because the site could not sponsor it today.");
    });
  }, [seat]);
  return problem.value;
}
