interface Rated {
  readonly rating: number;
}

/** All players with one rating, as a node of a doubly linked list that is sorted by rating. */
interface Rung<Player> extends Rated {
  /** The players in the order of their arrival. Those before `next` have been taken. */
  readonly players: Player[];
  next: number;
  lower: Rung<Player> | undefined;
  higher: Rung<Player> | undefined;
}

/**
 * Finds the closest opponents in a matchmaking pool. Building it sorts the pool once. After that, the work for one match
 * depends only on the number of seats.
 */
export class RatingLadder<Player extends Rated> {
  private readonly rungs = new Map<number, Rung<Player>>();
  /** The players who have not been taken, with their positions in the order of arrival. */
  private readonly arrivals = new Map<Player, number>();

  /** @param players The pool, longest waiting first. */
  constructor(players: Iterable<Player>) {
    for (const player of players) {
      const { rating } = player;
      const rung = this.rungs.get(rating) ?? { rating, players: [], next: 0, lower: undefined, higher: undefined };
      rung.players.push(player);
      this.rungs.set(rating, rung);
      this.arrivals.set(player, this.arrivals.size);
    }
    const sorted = [...this.rungs.values()].sort((one, other) => one.rating - other.rating);
    for (const [at, rung] of sorted.entries()) {
      rung.lower = sorted[at - 1];
      rung.higher = sorted[at + 1];
    }
  }

  has(player: Player): boolean {
    return this.arrivals.has(player);
  }

  /**
   * Removes `player`, who must be the longest waiting, and looks for `count` opponents whose ratings differ by at most
   * `range`. The closest come first, and among equally close ones, those who have waited longer.
   * @returns The opponents, who are removed too. If there are too few, it returns an empty list and removes none.
   */
  takeWithNearest(player: Player, count: number, range: number): Player[] {
    const own = this.rungs.get(player.rating);
    const gap = ({ rating }: Rated): number => Math.abs(rating - player.rating);
    const arrival = (each: Player): number => this.arrivals.get(each) ?? 0;
    const nearest = [...waitingFrom(own, "higher", count + 1), ...waitingFrom(own?.lower, "lower", count)]
      .filter((each) => each !== player && gap(each) <= range)
      .sort((one, other) => gap(one) - gap(other) || arrival(one) - arrival(other));
    const opponents = nearest.length < count ? [] : nearest.slice(0, count);
    for (const taken of [player, ...opponents]) this.remove(taken);
    return opponents;
  }

  /** Removes a player, who is always the longest waiting of those with the same rating. */
  private remove(player: Player): void {
    this.arrivals.delete(player);
    const rung = this.rungs.get(player.rating);
    if (rung === undefined || ++rung.next < rung.players.length) return;
    if (rung.lower !== undefined) rung.lower.higher = rung.higher;
    if (rung.higher !== undefined) rung.higher.lower = rung.lower;
  }
}

/** Returns the first `count` players who are still waiting, starting at a rung and moving in one direction. */
function waitingFrom<Player>(start: Rung<Player> | undefined, direction: "lower" | "higher", count: number): Player[] {
  const found: Player[] = [];
  for (let rung = start; rung !== undefined && found.length < count; rung = rung[direction]) {
    found.push(...rung.players.slice(rung.next, rung.next + count - found.length));
  }
  return found;
}
