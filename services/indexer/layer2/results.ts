import { includesBot, type BotRoster } from "../../../protocol/api/bots";
import type { GameResult } from "../../../protocol/api/indexerApi";
import { FIRST_RATING, ratingsAfter } from "../../../protocol/game/rating";
import { Changes } from "../changes";
import { sortable, type Entities } from "../entities";
import { firstIdsOf } from "../gameVersions";
import type { IndexerStore } from "../indexerStore";
import { countTable } from "./gameStats";

export const DAY_SECONDS = 86_400;
/** Maximum number of rated games between the same two players per day. */
const DAILY_GAMES = 3;
/** Number of distinct opponents that a player needs to appear on the leaderboard. */
export const MIN_OPPONENTS = 10;

/** A game that has ended. */
export interface Ending extends GameResult {
  /** Key of its last event. */
  readonly key: string;
}

type Rating = Entities["rating"];

const rankId = ({ gameId, rating, owner }: Rating): string => `${gameId}:${sortable(Math.max(0, rating), 4)}:${owner}`;

/**
 * Returns a seat's tournament points: two for having the largest share alone, one for tying for it, and zero otherwise.
 */
const pointsOf = (shares: readonly number[], seat: number): number =>
  1 + Math.sign((shares[seat] ?? 0) - Math.max(...shares.filter((_, at) => at !== seat)));

/**
 * Stores a batch's game results and updates the ratings in the order of those results. The outcome depends only on the
 * posted batches and on the list of bots. A game with a bot earns no rating, no tournament points and no opponent. All
 * versions of a game share their ratings.
 */
export async function recordResults(
  store: IndexerStore,
  endings: readonly Ending[],
  bots: BotRoster = {},
): Promise<void> {
  const [first] = endings;
  if (first === undefined) return;
  const day = sortable(Math.floor(first.time / DAY_SECONDS), 6);
  const firstIdOf = await firstIdsOf(
    store,
    endings.map(({ gameId }) => gameId),
  );
  const pairId = (gameId: number, ...owners: unknown[]): string => [day, firstIdOf(gameId), ...owners.sort()].join(":");
  const playerRatings = await store.entities(
    "rating",
    endings.flatMap(({ gameId, seats }) => seats.map((owner) => `${owner}:${firstIdOf(gameId)}`)),
  );
  const pairIds = endings.flatMap(({ gameId, seats }) =>
    seats.flatMap((one, at) => seats.slice(at + 1).map((other) => pairId(gameId, one, other))),
  );
  const pairs = await store.entities("pair", pairIds);
  const changes = new Changes();
  const ids = endings.map(({ sessionId }) => sessionId);
  const sitters = await store.entities("sitters", ids);
  for (const { key, ...result } of endings) {
    const { gameId, seats, table } = result;
    changes.set("result", table, result);
    changes.set("sitters", result.sessionId, undefined);
    // Skip games with an owner who never sat down, as anyone can give away an account with a losing game.
    if (seats.some((owner) => sitters.get(result.sessionId)?.includes(owner) === false)) continue;
    countTable(changes, firstIdOf(gameId), seats, bots);
    for (const owner of seats) changes.set("played", `${owner}:${key}`, table);
    if (new Set(seats).size < seats.length || includesBot({ bots }, seats)) continue;
    rate(
      changes,
      playerRatings,
      pairs,
      (...owners) => pairId(gameId, ...owners),
      { key, ...result },
      firstIdOf(gameId),
    );
  }
  await changes.write(store);
  await store.query("delete from indexer_entities where kind = 'pair' and id < ?", [day]);
}

/**
 * Updates the ratings and tournament points of a game's players, and counts the game towards each pair's daily limit.
 * @param gameId The ID of the game's first version.
 */
function rate(
  changes: Changes,
  playerRatings: Map<string, Rating>,
  pairs: Map<string, number>,
  pairId: (...owners: unknown[]) => string,
  { key, ...result }: Ending,
  gameId: number,
): void {
  const { seats, shares, stake } = result;
  const counts = (seat: number, other: number): boolean =>
    (pairs.get(pairId(seats[seat], seats[other])) ?? 0) < DAILY_GAMES;
  const first = { gameId, rating: FIRST_RATING, games: 0, wins: 0, opponents: [] };
  const before = seats.map((owner): Rating => playerRatings.get(`${owner}:${gameId}`) ?? { ...first, owner });
  const ratings = ratingsAfter(
    before.map(({ rating }) => rating),
    shares,
    counts,
  );
  if (seats.some((_, seat) => seats.some((_, other) => other !== seat && counts(seat, other)))) {
    const changed = before.map(({ rating }, seat) => ({ before: rating, after: ratings[seat] ?? rating }));
    changes.set("result", result.table, { ...result, ratings: changed });
  }
  if (stake === "0" && seats.every((_, seat) => seat === 0 || counts(0, seat))) {
    changes.set(
      "points",
      `${gameId}:${key}`,
      Object.fromEntries(seats.map((owner, seat) => [owner, pointsOf(shares, seat)])),
    );
  }
  for (const [seat, old] of before.entries()) {
    const others = seats.filter((owner) => owner !== old.owner);
    const opponents = [...new Set([...old.opponents, ...others])].slice(0, MIN_OPPONENTS);
    const wins = old.wins + Number(pointsOf(shares, seat) === 2);
    const playerRating = { ...old, rating: ratings[seat] as number, games: old.games + 1, wins, opponents };
    playerRatings.set(`${old.owner}:${gameId}`, playerRating);
    changes.set("rating", `${old.owner}:${gameId}`, playerRating);
    changes.set("rank", rankId(old), undefined);
    if (opponents.length === MIN_OPPONENTS) changes.set("rank", rankId(playerRating), withoutOpponents(playerRating));
    for (const id of seats.slice(seat + 1).map((other) => pairId(old.owner, other))) {
      pairs.set(id, (pairs.get(id) ?? 0) + 1);
      changes.set("pair", id, pairs.get(id));
    }
  }
}

export const withoutOpponents = ({ opponents: _, ...rating }: Rating): Entities["rank"] => rating;
