import type { Activity, WatchableTable } from "../../../../protocol/api/activity";

/** Maximum number of games in a summary. Anyone can register a game, so only the busiest are listed. */
const MAX_GAMES = 32;
/** Number of recently started tables that are remembered per game, as candidates for spectators. */
const RECENT_TABLES = 8;

/** A table whose game has started. */
export interface StartedTable extends Pick<WatchableTable, "name" | "owners"> {
  readonly gameId: number;
}

/** Counts seats by owner, so that an owner who plays at several tables is one player. */
class Players {
  private readonly seats = new Map<string, number>();

  change(owners: readonly string[], by: 1 | -1): void {
    for (const owner of owners) {
      const seats = (this.seats.get(owner) ?? 0) + by;
      if (seats === 0) this.seats.delete(owner);
      else this.seats.set(owner, seats);
    }
  }

  countWithout(excluded: ReadonlySet<string>): number {
    return this.seats.size - [...excluded].filter((owner) => this.seats.has(owner)).length;
  }
}

/**
 * Tracks who is playing which game. It is updated when a game starts or ends, so the cost of a summary does not grow
 * with the number of tables.
 */
export class RunningTables {
  private readonly tables = new Map<number, StartedTable>();
  private readonly games = new Map<number, { readonly players: Players; recent: readonly StartedTable[] }>();
  private readonly running = new Set<StartedTable>();
  private readonly players = new Players();

  /** Records that a game has started in the session at leaf `index`. */
  start(index: number, table: StartedTable): void {
    this.end(index);
    const game = this.games.get(table.gameId) ?? { players: new Players(), recent: [] };
    game.recent = [table, ...game.recent].slice(0, RECENT_TABLES);
    this.games.set(table.gameId, game);
    this.tables.set(index, table);
    this.running.add(table);
    for (const players of [this.players, game.players]) players.change(table.owners, 1);
  }

  /** Records that no game is running at leaf `index`. */
  end(index: number): void {
    const table = this.tables.get(index);
    if (table === undefined) return;
    this.tables.delete(index);
    this.running.delete(table);
    for (const players of [this.players, this.games.get(table.gameId)?.players]) players?.change(table.owners, -1);
  }

  /** Ends all games, before the state is read again. */
  clear(): void {
    for (const index of this.tables.keys()) this.end(index);
    this.games.clear();
  }

  /** @param excluded Lowercase addresses that do not count as players. */
  summary(excluded: ReadonlySet<string>): Activity {
    const games = [...this.games].flatMap(([gameId, { players, recent }]) => {
      const table = recent.find((each) => this.running.has(each)) ?? recent[0];
      if (table === undefined) return [];
      const watchable = { name: table.name, owners: table.owners, isRunning: this.running.has(table) };
      return [{ gameId, players: players.countWithout(excluded), table: watchable }];
    });
    games.sort((a, b) => b.players - a.players || a.gameId - b.gameId);
    return { players: this.players.countWithout(excluded), games: games.slice(0, MAX_GAMES) };
  }
}
