import type { Versions } from "../../protocol/api/indexerApi";
import type { IndexerStore } from "./indexerStore";

/** Loads some games, and returns a function that gives the ID of each one's first version. */
export async function firstIdsOf(store: IndexerStore, gameIds: readonly number[]): Promise<(id: number) => number> {
  const games = await store.entities("game", [...new Set(gameIds)].map(String));
  return (id) => games.get(`${id}`)?.firstId ?? id;
}

/** Returns the ID of a game's first version, under which its ratings and statistics are stored. */
export const firstIdOf = async (store: IndexerStore, gameId: number): Promise<number> =>
  (await firstIdsOf(store, [gameId]))(gameId);

/** Returns the IDs of all versions of each game, oldest first. The list is empty for a game that is not indexed. */
export async function versionsOf(store: IndexerStore, gameIds: readonly number[]): Promise<number[][]> {
  const firstIds = gameIds.map(await firstIdsOf(store, gameIds));
  const games = await store.entities("game", firstIds.map(String));
  return firstIds.map((id) => [...(games.get(`${id}`)?.versions ?? [])]);
}

/** Like `versionsOf`, but also says which versions a link may lead to. A former developer's versions are not among them. */
export async function describeVersions(store: IndexerStore, gameIds: readonly number[]): Promise<Versions[]> {
  const lists = await versionsOf(store, gameIds);
  const games = await store.entities("game", [...new Set(lists.flat())].map(String));
  return lists.map((all) => {
    const developer = games.get(`${all[0]}`)?.developer;
    return {
      all,
      active: all.filter((id) => games.get(`${id}`)?.developer === developer && !games.get(`${id}`)?.isRetired),
    };
  });
}

/**
 * Returns true if the games' registrations are indexed, or if the chain is indexed up to `block`. Layer 2 is indexed
 * separately and can be ahead. It must wait for this, or it would rate a new version as a separate game.
 */
export async function knowsGames(
  store: IndexerStore,
  gameIds: readonly number[],
  chainId: number,
  block: number,
): Promise<boolean> {
  const ids = [...new Set(gameIds)].map(String);
  if ((await store.entities("game", ids)).size === ids.length) return true;
  const cursor = await store.entity("cursor", chainId);
  const sources = await store.entity("sources", chainId);
  const behind = sources?.behind[sources.addresses.GameRegistry ?? ""];
  return (behind === undefined ? (cursor?.block ?? -1) : behind - 1) >= block;
}
