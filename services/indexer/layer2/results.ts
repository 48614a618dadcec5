import type { BotRoster } from "../../../protocol/api/bots";
import type { GameResult, Standings } from "../../../protocol/api/indexerApi";
import { whyUncounted } from "../../../protocol/progress/countedGames";
import { isWithinDailyLimit, mergeStandings, pointsOf, rateGame } from "../../../protocol/progress/standings";
import { Changes } from "../changes";
import { firstIdsOf } from "../gameVersions";
import type { IndexerStore } from "../indexerStore";
import { countTable } from "./gameStats";
import { dayId, readStandings, writeStandings, type GameDay } from "./standings";

/** A game that has ended. */
export interface Ending extends GameResult {
  /** Key of its last event. */
  readonly key: string;
}

/**
 * Remembers who has taken each seat, and whether a game starts with a guest. A player therefore cannot avoid a rated loss,
 * or pass it to someone else, by giving the account away or by becoming a guest.
 * @param args The arguments of a step's event, from `describeStep`.
 */
export function recordSeating(changes: Changes, args: Record<string, unknown>): void {
  const { sitter, leftSeat, hasGuest } = args;
  const id = `${args.sessionId}`;
  if (typeof sitter === "string") changes.update("sitters", id, (known = []) => [...known, sitter]);
  if (typeof leftSeat === "number") {
    changes.update("sitters", id, (known = []) => (known.length > 1 ? known.toSpliced(leftSeat, 1) : undefined));
  }
  if (hasGuest === true) changes.set("guestGame", id, true);
}

/**
 * Stores a batch's game results and updates the ratings in the order of those results. The outcome depends only on the
 * posted batches and on the list of bots. A game with a bot or a guest earns no rating, no tournament points and no
 * opponent. All versions of a game share their ratings.
 */
export async function recordResults(
  store: IndexerStore,
  found: readonly Ending[],
  bots: BotRoster = {},
): Promise<void> {
  const [first] = found;
  if (first === undefined) return;
  const ids = found.map(({ sessionId }) => sessionId);
  const sitters = await store.entities("sitters", ids);
  const endings = found.map((ending) => ({ ...ending, seats: [...(sitters.get(ending.sessionId) ?? ending.seats)] }));
  const firstIdOf = await firstIdsOf(
    store,
    endings.map(({ gameId }) => gameId),
  );
  const { time } = first;
  const standings = new Map<number, Standings>();
  for (const gameId of new Set(endings.map((ending) => firstIdOf(ending.gameId)))) {
    const tables = endings.filter((ending) => firstIdOf(ending.gameId) === gameId).map(({ seats }) => seats);
    standings.set(gameId, await readStandings(store, { gameId, time }, tables));
  }
  const changes = new Changes();
  const guestGames = await store.entities("guestGame", ids);
  for (const { key, ...result } of endings) {
    const { gameId, seats, table } = result;
    changes.set("result", table, result);
    changes.set("sitters", result.sessionId, undefined);
    if (guestGames.has(result.sessionId)) changes.set("guestGame", result.sessionId, undefined);
    countTable(changes, firstIdOf(gameId), seats, bots);
    for (const owner of seats) changes.set("played", `${owner}:${key}`, table);
    if (whyUncounted({ bots }, seats, guestGames.has(result.sessionId)) !== undefined) continue;
    const day = { gameId: firstIdOf(gameId), time };
    rate(changes, day, standings.get(day.gameId) as Standings, { key, ...result });
  }
  await changes.write(store);
  await store.query("delete from indexer_entities where kind = 'pair' and id < ?", [dayId(time)]);
}

/** Updates the ratings and tournament points of a game's players, and counts the game towards each pair's daily limit. */
function rate(changes: Changes, day: GameDay, standings: Standings, { key, ...result }: Ending): void {
  const { seats, shares, stake, table } = result;
  const { changed, ratings } = rateGame(standings, result);
  if (ratings !== undefined) changes.set("result", table, { ...result, ratings });
  const [opener = "", ...others] = seats;
  if (stake === "0" && others.every((other) => isWithinDailyLimit(standings, opener, other))) {
    const points = Object.fromEntries(seats.map((owner, seat) => [owner, pointsOf(shares, seat)]));
    changes.set("points", `${day.gameId}:${key}`, points);
  }
  writeStandings(changes, day, standings, changed);
  mergeStandings(standings, changed);
}
