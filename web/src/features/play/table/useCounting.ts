import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameQuests } from "../../../../../protocol/api/indexerApi";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import { ask, type ServerError } from "../../../../../sdk/site/server";
import { invalidateAll } from "../../../chain/invalidateAll";
import { server } from "../../../chain/networkState";
import { queries } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { isOpen, questsPath } from "../quests";

/** Maximum number of quests that a single game session is submitted for. */
const MAX_COUNTED = 5;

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
    // A game can end before it is registered, and its result card has then read the progress too early.
    const refresh = () =>
      invalidateAll(queries, { predicate: ({ queryKey }) => `${queryKey.at(-1)}`.startsWith("progress ") });
    count().then(refresh, () => {
      problem.value = t("This game did not count toward quests, because the site could not sponsor it today.");
    });
  }, [seat]);
  return problem.value;
}
