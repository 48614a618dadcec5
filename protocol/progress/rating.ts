/* Elo ratings (A. Elo, "The Rating of Chessplayers, Past and Present", 1978). */

export const FIRST_RATING = 1_500;
const K = 32;

/**
 * Returns each seat's Elo rating after a game. The game is scored as a match between every pair of seats, which the
 * seat with the larger share of the pot wins.
 * @param counts Returns whether the match between two seats affects the ratings.
 */
export function ratingsAfter(
  ratings: readonly number[],
  shares: readonly number[],
  counts: (seat: number, other: number) => boolean,
): readonly number[] {
  return ratings.map((own, seat) => {
    const gains = ratings.map((theirs, other) => {
      const score = (1 + Math.sign((shares[seat] ?? 0) - (shares[other] ?? 0))) / 2;
      return other !== seat && counts(seat, other) ? score - 1 / (1 + 10 ** ((theirs - own) / 400)) : 0;
    });
    return Math.round(own + (K * gains.reduce((sum, gain) => sum + gain)) / (ratings.length - 1));
  });
}

/** A player's rating in one game, which all of the game's versions share. */
interface GameRating {
  readonly gameId: number;
  readonly rating: number;
  readonly versions?: readonly number[] | undefined;
}

/** Finds the one of a player's ratings that belongs to any version of a game. */
export const findRating = <Rating extends GameRating>(ratings: readonly Rating[], id: number): Rating | undefined =>
  ratings.find(({ gameId, versions }) => gameId === id || versions?.includes(id));
