import { LRUCache } from "lru-cache";
import * as z from "zod";
import { firstIdOf, type HostedGame } from "../../protocol/api/hostedGames";
import { MAX_VERSION_QUERIES, versionsSchema, type Versions } from "../../protocol/api/indexerApi";
import type { Client } from "../../runtime/http/client";
import { fetchFor } from "../../runtime/http/fetchFor";
import { ask } from "../../sdk/site/server";
import type { Fetch } from "../../sdk/transport/fetch";

/** How long to wait for the indexer. It is short because a player who reloads a running table waits for its game. */
const TIMEOUT_MS = 2_000;
const CACHED_GAMES = 2_000;

const versionLists = z.array(versionsSchema);

/** Reads from the indexer which games are versions of each other. While it is unavailable, its last responses are used. */
export class GameVersions {
  private readonly known = new LRUCache<number, Versions>({ max: CACHED_GAMES });

  constructor(private readonly indexer: string) {}

  /** Reads the versions of some games on a client's behalf. It never rejects. */
  async refresh(gameIds: readonly number[], client: Client): Promise<void> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const fetcher: Fetch = (url, init) => fetchFor(client)(url, { ...init, signal });
    for (let at = 0; at < gameIds.length; at += MAX_VERSION_QUERIES) {
      const path = `/api/versions?games=${gameIds.slice(at, at + MAX_VERSION_QUERIES).join()}`;
      const response = await ask({ origin: this.indexer, fetcher }, path).catch(() => undefined);
      for (const versions of versionLists.safeParse(response).data ?? []) {
        if (versions.all.length > 1) for (const id of versions.all) this.known.set(id, versions);
      }
    }
  }

  /** Returns the IDs of the active versions that came after a game, newest first. */
  after(gameId: number): readonly number[] {
    return (this.known.get(gameId)?.active ?? []).filter((id) => id > gameId).reverse();
  }

  /** Adds `versions` to a game that has several. */
  describe<Game extends HostedGame>(game: Game): Game {
    return { ...game, versions: this.known.get(game.id)?.all };
  }

  /** Keeps one of the given versions of each game: the newest active one, or else the oldest. */
  newestOf(games: readonly HostedGame[]): readonly HostedGame[] {
    const described = games.toSorted((a, b) => a.id - b.id).map((game) => this.describe(game));
    const chosen = new Map<number, HostedGame>();
    for (const game of described) {
      if (!chosen.has(firstIdOf(game)) || this.known.get(game.id)?.active.includes(game.id)) {
        chosen.set(firstIdOf(game), game);
      }
    }
    return [...chosen.values()];
  }
}
