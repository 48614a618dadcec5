import { MAX_STANDINGS, type GameResult, type IndexedStandings } from "../../../../../protocol/api/indexerApi";
import { mergeStandings, rateGame } from "../../../../../protocol/progress/standings";

/** Fetches a path of the indexer's API. */
export type ReadApi = <Value>(path: string) => Promise<Value>;

/** A finished game, whose `gameId` is the ID of its first version. */
type RatedTable = Pick<GameResult, "gameId" | "table" | "seats" | "shares">;

export interface RatingChanges {
  /** Undefined if the game is not rated. */
  readonly ratings: GameResult["ratings"];
  /** True if the ratings are a forecast, because the indexer does not have the result yet. */
  readonly isPending: boolean;
}

const playersOf = (games: readonly RatedTable[]): string[] => [...new Set(games.flatMap(({ seats }) => seats))];

/** Returns `game` after as many of the games before it as one request for standings can cover. */
function withEarlierGames(game: RatedTable, ended: readonly RatedTable[]): readonly RatedTable[] {
  const at = ended.findIndex(({ table }) => table === game.table);
  const earlier = (at < 0 ? ended : ended.slice(0, at)).filter(({ gameId }) => gameId === game.gameId);
  const games = [...earlier, game].slice(-MAX_STANDINGS.tables);
  const first = games.findIndex((_, from) => playersOf(games.slice(from)).length <= MAX_STANDINGS.players);
  return games.slice(first);
}

/** Reads the rating changes that the indexer has stored with a result. */
export async function indexedRatings(read: ReadApi, table: string): Promise<RatingChanges> {
  const { ratings } = await read<GameResult>(`/results/${table}`);
  return { ratings, isPending: false };
}

/**
 * Returns the rating changes that the indexer will store for a game, or has already stored. The prediction can be wrong
 * if an opponent has other games that are not indexed, or if the day changes first.
 * @param ended The player's latest games, oldest first. Those that are not indexed yet are rated before `game`.
 */
export async function expectedRatings(
  read: ReadApi,
  game: RatedTable,
  ended: readonly RatedTable[],
): Promise<RatingChanges> {
  const games = withEarlierGames(game, ended);
  const query = `players=${playersOf(games).join()}&tables=${games.map(({ table }) => table).join()}`;
  const { indexed, ...standings } = await read<IndexedStandings>(`/games/${game.gameId}/standings?${query}`);
  if (indexed.includes(game.table)) return indexedRatings(read, game.table);
  for (const earlier of games.slice(0, -1)) {
    if (!indexed.includes(earlier.table)) mergeStandings(standings, rateGame(standings, earlier).changed);
  }
  return { ratings: rateGame(standings, game).ratings, isPending: true };
}
