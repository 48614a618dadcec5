import type { Player } from "../../../protocol/api/indexerApi";
import { FIRST_RATING, findRating } from "../../../protocol/progress/rating";
import { growingCache } from "../../../runtime/growingCache";
import type { Client } from "../../../runtime/http/client";
import { fetchFor } from "../../../runtime/http/fetchFor";
import type { Clock } from "../../../runtime/ports";
import { ask } from "../../../sdk/site/server";

/** How long a rating is reused. A few games change it less than the lobby's range grows in a few seconds. */
export const RATING_MS = 300_000;
const MAX_RATINGS = 20_000;

/** Reads the ratings that the lobby matches players by. A player who plays one game after another is read once. */
export class Ratings {
  private readonly known = growingCache<string, { readonly rating: number; readonly until: number }>(MAX_RATINGS);

  constructor(
    private readonly indexer: string,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /**
   * Returns a player's rating in a game, or a newcomer's rating if the indexer does not respond.
   * @param source The client whose limits a request to the indexer counts against.
   */
  async of(owner: string, gameId: number, source: Client): Promise<number> {
    const name = `${owner}:${gameId}`;
    const known = this.known.get(name);
    if (known !== undefined && this.clock.monotonic() < known.until) return known.rating;
    const indexer = { origin: this.indexer, fetcher: fetchFor(source) };
    const player = await ask<Player>(indexer, `/api/players/${owner}`).catch(() => undefined);
    const rating = findRating(player?.ratings ?? [], gameId)?.rating ?? FIRST_RATING;
    if (player !== undefined) this.known.set(name, { rating, until: this.clock.monotonic() + RATING_MS });
    return rating;
  }
}
