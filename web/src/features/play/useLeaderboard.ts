import { DAILY_PATH, type Leaderboard } from "../../../../protocol/api/daily";
import { ask } from "../../../../sdk/site/server";
import { remembered } from "../../account/remembered";
import { server } from "../../chain/networkState";
import { useCachedQuery, type QueryResult } from "../../chain/queries";

/** Reads a single-player game's leaderboard for `day` or today, with the signed-in player's score and streak. */
export function useLeaderboard(gameId: number, day?: string): QueryResult<Leaderboard> {
  const player = remembered.value?.address.toLowerCase();
  const path = `${DAILY_PATH}/${gameId}?${new URLSearchParams({ ...(day && { day }), ...(player && { player }) })}`;
  return useCachedQuery(path, () => ask<Leaderboard>(server, path));
}
