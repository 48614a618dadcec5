import type { IndexedStandings } from "../../../../protocol/api/indexerApi";
import { firstIdOf } from "../../gameVersions";
import type { IndexerStore } from "../../indexerStore";
import { readStandings, type GameDay } from "../../layer2/standings";

/** Returns some players' standings in any version of a game, and those of `tables` that a client must not add to them. */
export async function standingsOf(
  store: IndexerStore,
  { gameId, time }: GameDay,
  players: readonly string[],
  tables: readonly string[],
): Promise<IndexedStandings> {
  const standings = await readStandings(store, { gameId: await firstIdOf(store, gameId), time }, [players]);
  // Read the results last. If a batch is stored in between, its games are left out once instead of counted twice.
  const results = await store.entities("result", tables);
  return { ...standings, indexed: [...results.keys()] };
}
