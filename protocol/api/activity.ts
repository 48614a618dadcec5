/**
 * The sequencer's route that counts the players at running tables. Its optional parameter `exclude` is a
 * comma-separated list of owner addresses that are not counted, such as a site's bots.
 */
export const ACTIVITY_PATH = "/rollup/activity";
/** The maximum number of addresses in `exclude`. */
export const MAX_EXCLUDED = 64;

/** A table that spectators can open. */
export interface WatchableTable {
  /** The table's name, as returned by `tableName`. */
  readonly name: string;
  /** The players' addresses, in lower case and in the order of their seats. */
  readonly owners: readonly string[];
  /** False if the game has ended. */
  readonly isRunning: boolean;
}

export interface GameActivity {
  /** The game's ID in `GameRegistry`. */
  readonly gameId: number;
  /** The number of different owners who have a seat at one of the game's running tables. */
  readonly players: number;
  /** The newest of the game's running tables, or its latest finished table if none of the recent ones is running. */
  readonly table: WatchableTable;
}

/** The response to `GET /rollup/activity`. */
export interface Activity {
  /** The number of different owners who have a seat at a running table of any game. */
  readonly players: number;
  /** The games that have been played since the sequencer started, with the most players first. */
  readonly games: readonly GameActivity[];
}
