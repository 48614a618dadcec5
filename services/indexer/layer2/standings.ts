import type { Standings } from "../../../protocol/api/indexerApi";
import { DAY_SECONDS } from "../../../protocol/durations";
import { isProvisional, pairKeysOf } from "../../../protocol/progress/standings";
import type { Changes } from "../changes";
import { sortable, type Entities } from "../entities";
import type { IndexerStore } from "../indexerStore";

type Rating = Entities["rating"];

/** Identifies the standings of all versions of a game on one day. */
export interface GameDay {
  /** The ID of the game's first version. */
  readonly gameId: number;
  /** Any time of the day, in Unix seconds. */
  readonly time: number;
}

/** Returns the start of the IDs of a day's `pair` entities. */
export const dayId = (time: number): string => sortable(Math.floor(time / DAY_SECONDS), 6);

const pairPrefix = ({ gameId, time }: GameDay): string => `${dayId(time)}:${gameId}:`;

/** A provisional rating is sorted as if it were zero, which is below all established ones, and then by its value. */
function rankId(rating: Rating): string {
  const values = isProvisional(rating) ? [0, rating.rating] : [rating.rating];
  return [rating.gameId, ...values.map((value) => sortable(Math.max(0, value), 4)), rating.owner].join(":");
}

/** Converts a stored rating to the form that the API returns. */
export const publicRating = ({ opponents, ...rating }: Rating): Entities["rank"] => ({
  ...rating,
  isProvisional: isProvisional({ opponents }),
});

/** Reads the standings that the ratings of some tables depend on. Each table is given as the owners of its seats. */
export async function readStandings(
  store: IndexerStore,
  day: GameDay,
  tables: readonly (readonly string[])[],
): Promise<Standings> {
  const prefix = pairPrefix(day);
  const ratings = await store.entities(
    "rating",
    tables.flat().map((owner) => `${owner}:${day.gameId}`),
  );
  const pairs = await store.entities(
    "pair",
    tables.flatMap(pairKeysOf).map((key) => prefix + key),
  );
  return {
    players: Object.fromEntries([...ratings.values()].map(({ owner, gameId: _, ...standing }) => [owner, standing])),
    pairs: Object.fromEntries([...pairs].map(([id, games]) => [id.slice(prefix.length), games])),
  };
}

/** Stores the standings that a game has changed, and moves its players on the leaderboard. */
export function writeStandings(changes: Changes, day: GameDay, before: Standings, changed: Standings): void {
  const { gameId } = day;
  for (const [owner, standing] of Object.entries(changed.players)) {
    const old = before.players[owner];
    const rating = { gameId, owner, ...standing };
    if (old !== undefined) changes.set("rank", rankId({ gameId, owner, ...old }), undefined);
    changes.set("rank", rankId(rating), publicRating(rating));
    changes.set("rating", `${owner}:${gameId}`, rating);
  }
  for (const [key, games] of Object.entries(changed.pairs)) changes.set("pair", pairPrefix(day) + key, games);
}
