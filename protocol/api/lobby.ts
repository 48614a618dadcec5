/** Path of a site's lobby: a WebSocket for the messages below, and `GET` for the waiting players. */
export const LOBBY_PATH = "/lobby";
/** Time that the opener gets to open a table, and then the others to sit down. */
export const SIT_MS = 10_000;
/** Time in which a table can start, and a join be used. After it the sequencer returns the stakes. */
export const START_SECONDS = 60;

/** The settings of a table. The lobby only matches players who request the same settings. */
export interface TableSettings {
  /** The game's ID in `GameRegistry`. */
  readonly gameId: number;
  /** Each player's wager in wei, as a decimal string. */
  readonly stake: string;
  /** The number of players. */
  readonly seats: number;
  /** The time limit for each move, in seconds. */
  readonly moveSeconds: number;
  /** The maximum duration of the game, in seconds. */
  readonly lifeSeconds: number;
  /** True if each player may bring an item to the game. */
  readonly allowsItems: boolean;
}

/**
 * A matchmaking ticket: a request to play at a table with the given settings. Submitting a ticket locks no funds, and
 * the lobby drops the ticket when its WebSocket closes.
 */
export interface MatchmakingTicket extends TableSettings {
  /**
   * Restricts matching to tickets with the same value, such as an invitation's secret or, for a rematch, the name of
   * the previous table.
   */
  readonly room?: string | undefined;
  /** Restricts the match to these owner addresses, in lower case. The first one opens the table. */
  readonly players?: readonly string[] | undefined;
}

export type ToLobby =
  | { readonly type: "hello" }
  /** @property signature Of `ticketMessage`, by a session key of the account (EIP-191). */
  | {
      readonly type: "ticket";
      readonly ticket: MatchmakingTicket;
      readonly account: number;
      readonly signature: string;
    }
  /** The player has taken a seat in the session at this leaf. */
  | { readonly type: "seated"; readonly session: number };

export type FromLobby =
  | { readonly type: "challenge"; readonly challenge: string }
  /** The wish is kept. After `open` or `join`: somebody did not sit down, so leave that table. */
  | { readonly type: "waiting" }
  | { readonly type: "open"; readonly guests: readonly string[] }
  | { readonly type: "join"; readonly session: number }
  | { readonly type: "begun" }
  /** The wish has ended. */
  | { readonly type: "rejected"; readonly error: "FORGED" | "UNDERFUNDED" | "BUSY" | "REPLACED" | "TOO_SLOW" };

/** An entry of the answer to `GET /lobby?game&room`: the players who wait for these terms. */
export interface WaitingPlayers extends TableSettings {
  readonly count: number;
  /** Time that the first of them has waited. */
  readonly seconds: number;
}

/** Returns a wish's terms alone, in a fixed order. */
export const settingsOf = ({
  gameId,
  stake,
  seats,
  moveSeconds,
  lifeSeconds,
  allowsItems,
}: TableSettings): TableSettings => ({
  ...{ gameId, stake, seats, moveSeconds, lifeSeconds, allowsItems },
});

/** Returns the wish for a rematch, which the next player opens. @param table The name of the table before. */
export const rematchOf = (settings: TableSettings, table: string, owners: readonly string[]): MatchmakingTicket => ({
  ...settingsOf(settings),
  ...{ room: table, players: [...owners.slice(1), ...owners.slice(0, 1)] },
});

/** The text that a player signs. @param challenge The lobby's, for this socket. */
export const ticketMessage = (challenge: string, ticket: MatchmakingTicket): string =>
  `COS GameNet lobby ${challenge} ${JSON.stringify([settingsOf(ticket), ticket.room, ticket.players])}`;
