import type { IndexedQuest } from "../../../../protocol/api/indexerApi";
import { chainSeconds } from "../../../../sdk/site/server";
import { requireNetwork } from "../../chain/networkState";

export const questsPath = (gameId: number, player: string | undefined): string =>
  `/games/${gameId}/quests${player === undefined ? "" : `?player=${player}`}`;

/**
 * Returns the latest time, in Unix seconds, at which a game still counts toward a quest. This is one challenge period
 * before the quest ends, because the game's batch must be final by then.
 */
export const countsUntil = ({ until }: IndexedQuest): number => until - requireNetwork().challengeSeconds;

export const isOpen = (quest: IndexedQuest): boolean =>
  quest.left > 0 && countsUntil(quest) > chainSeconds(requireNetwork());
