import type { GameResult, Standings } from "../api/indexerApi";
import { FIRST_RATING, ratingsAfter } from "./rating";

/** Maximum number of rated games between the same two players per day. */
export const DAILY_GAMES = 3;
/** A rating is provisional until its player has had this many distinct opponents. */
export const MIN_OPPONENTS = 10;

export type Standing = Standings["players"][string];

const NEWCOMER: Standing = { rating: FIRST_RATING, games: 0, wins: 0, opponents: [] };

export const isProvisional = ({ opponents }: Pick<Standing, "opponents">): boolean => opponents.length < MIN_OPPONENTS;

/** Returns the key of two players in `Standings.pairs`. */
const pairKey = (one: string, other: string): string => [one, other].sort().join(":");

/** Returns the key of each pair that these players form. */
export const pairKeysOf = (owners: readonly string[]): string[] =>
  owners.flatMap((one, at) => owners.slice(at + 1).map((other) => pairKey(one, other)));

/**
 * Returns a seat's tournament points: two for having the largest share alone, one for tying for it, and zero otherwise.
 */
export const pointsOf = (shares: readonly number[], seat: number): number =>
  1 + Math.sign((shares[seat] ?? 0) - Math.max(...shares.filter((_, at) => at !== seat)));

/** Returns true if a game between two players would still be rated today. */
export const isWithinDailyLimit = ({ pairs }: Standings, one: string, other: string): boolean =>
  (pairs[pairKey(one, other)] ?? 0) < DAILY_GAMES;

export interface RatedGame {
  /** The new standings of the game's players and their pairs. Pass them to `mergeStandings`. */
  readonly changed: Standings;
  /** Each seat's rating change. It is undefined if every pair of players had reached its daily limit. */
  readonly ratings: GameResult["ratings"];
}

/**
 * Computes how a game that counts (see `whyUncounted`) changes the standings. The indexer stores the outcome, and the
 * result card shows it in advance.
 */
export function rateGame(before: Standings, { seats, shares }: Pick<GameResult, "seats" | "shares">): RatedGame {
  const counts = (seat: number, other: number): boolean =>
    seat !== other && isWithinDailyLimit(before, seats[seat] as string, seats[other] as string);
  const olds = seats.map((owner) => before.players[owner] ?? NEWCOMER);
  const afters = ratingsAfter(
    olds.map(({ rating }) => rating),
    shares,
    counts,
  );
  const players: Standings["players"] = {};
  const ratings = [];
  for (const [seat, owner] of seats.entries()) {
    const old = olds[seat] as Standing;
    const others = seats.filter((other) => other !== owner);
    const standing = {
      rating: afters[seat] as number,
      games: old.games + 1,
      wins: old.wins + Number(pointsOf(shares, seat) === 2),
      opponents: [...new Set([...old.opponents, ...others])].slice(0, MIN_OPPONENTS),
    };
    players[owner] = standing;
    ratings.push({ before: old.rating, after: standing.rating, isProvisional: isProvisional(standing) });
  }
  const pairs = Object.fromEntries(pairKeysOf(seats).map((key) => [key, (before.pairs[key] ?? 0) + 1]));
  const isRated = seats.some((_, seat) => seats.some((_, other) => counts(seat, other)));
  return { changed: { players, pairs }, ratings: isRated ? ratings : undefined };
}

/** Updates `standings` in place, so that the next game is rated from the outcome of the last one. */
export function mergeStandings(standings: Standings, changed: Standings): void {
  Object.assign(standings.players, changed.players);
  Object.assign(standings.pairs, changed.pairs);
}
