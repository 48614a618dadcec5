import type { MatchPass, RoomError } from "./live";

/**
 * The path of a site's matchmaking lobby. It accepts `GET` requests that list the waiting players, and WebSocket
 * connections for the messages defined below. Such a connection also serves the messages of `CHANGES_PATH`.
 */
export const LOBBY_PATH = "/lobby";
/**
 * The time that the first matched player has to open the table, in milliseconds. The other players then have the same
 * time to join.
 */
export const SIT_MS = 10_000;
/**
 * The number of seconds within which a table must start, and for which a request to join is valid. After that, the
 * sequencer refunds the wagers.
 */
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
  /** Makes the lobby draw the opener among `players` once all of them are present, instead of taking the first. */
  readonly drawsOpener?: boolean | undefined;
}

export type ToLobby =
  | { readonly type: "hello" }
  /**
   * Submits a matchmaking ticket. `signature` is an EIP-191 signature of `ticketMessage` by one of the account's
   * session keys.
   */
  | {
      readonly type: "ticket";
      readonly ticket: MatchmakingTicket;
      readonly account: number;
      readonly signature: string;
    }
  /** The player has taken a seat in the game session whose leaf index is `session`. */
  | { readonly type: "seated"; readonly session: number };

/**
 * The reason why the lobby rejects a ticket, which can also be a `RoomError`:
 * - `FORGED`: the key does not belong to the account, has expired, or is for another game.
 * - `UNDERFUNDED`: the key's budget or the account's balance does not cover the wager.
 * - `REPLACED`: the player submitted a newer ticket.
 * - `TOO_SLOW`: the player did not take a seat in time.
 * - `WAGERS_DISABLED`: the ticket has a wager, and the operator has turned wagers off.
 * - `NOT_OFFERED`: the settings are not those of a real-time table for this game, or the wager is too high.
 * - `INVITATION_ONLY`: a real-time ticket has a wager, but does not list one player for each seat.
 * - `ACCOUNT_REQUIRED`: the player is a guest, and the ticket is not for a free invitation or rematch.
 */
export type MatchmakingError =
  | "FORGED"
  | "UNDERFUNDED"
  | "REPLACED"
  | "TOO_SLOW"
  | "WAGERS_DISABLED"
  | "NOT_OFFERED"
  | "INVITATION_ONLY"
  | "ACCOUNT_REQUIRED"
  | RoomError;

export type FromLobby =
  | { readonly type: "challenge"; readonly challenge: string }
  /**
   * The matchmaking ticket is in the queue. If this message follows `open` or `join`, another player did not take their
   * seat, and the client should leave that table.
   */
  | { readonly type: "waiting" }
  /**
   * The player is to open a table. `game` is the game's leaf in the sequencer's JSON format, and `time` is layer 1's
   * Unix time. The client reads them itself if they are absent. `match` is present for a real-time table.
   */
  | {
      readonly type: "open";
      readonly guests: readonly string[];
      readonly game?: unknown;
      readonly time?: number;
      readonly match?: MatchPass;
    }
  /**
   * The player is to join the session at this leaf index. `table` is that session in the sequencer's JSON format.
   * `match` is present for a real-time table, and is valid only for that session.
   */
  | {
      readonly type: "join";
      readonly session: number;
      readonly table?: unknown;
      readonly time?: number;
      readonly match?: MatchPass;
    }
  /**
   * The game has started, and `table` is its session in the sequencer's JSON format. The connection can now be used for
   * another ticket, which is signed with `challenge`.
   */
  | { readonly type: "begun"; readonly table?: unknown; readonly challenge?: string }
  /** The matchmaking ticket was rejected or removed from the queue, for the reason in `error`. */
  | { readonly type: "rejected"; readonly error: MatchmakingError };

/**
 * An entry in the response to `GET /lobby?game&room`. It describes the players who are waiting for a table with these
 * settings.
 */
export interface WaitingPlayers extends TableSettings {
  readonly count: number;
  /** The number of seconds for which the first of these players has been waiting. */
  readonly seconds: number;
}

/** The path at which `GET ?pool` returns a `ReadyCheck`. `pool` is the `poolOf` of an invitation's ticket. */
export const READY_CHECK_PATH = "/lobby/ready";

/** The state of an invitation whose seats are all accepted. Every player's page shows this same state. */
export interface ReadyCheck {
  /**
   * - `waiting`: the game starts once all players are ready.
   * - `starting`: the players are being seated.
   * - `failed`: the same as `waiting`, but the last attempt to seat the players has failed.
   */
  readonly stage: "waiting" | "starting" | "failed";
  /** The addresses of the players whose tickets are in the lobby. */
  readonly ready: readonly string[];
}

/** Extracts the table settings from a matchmaking ticket, with the fields in a fixed order. */
export const settingsOf = ({
  gameId,
  stake,
  seats,
  moveSeconds,
  lifeSeconds,
  allowsItems,
}: TableSettings): TableSettings => ({
  gameId,
  stake,
  seats,
  moveSeconds,
  lifeSeconds,
  allowsItems,
});

/**
 * Returns the matchmaking ticket for a rematch. The player order is rotated, so that the next player opens the table.
 * @param table The name of the previous table.
 */
export const rematchOf = (settings: TableSettings, table: string, owners: readonly string[]): MatchmakingTicket => ({
  ...settingsOf(settings),
  room: table,
  players: [...owners.slice(1), ...owners.slice(0, 1)],
});

/** Returns true if a guest may submit a ticket. It must be for a free table, and belong to an invitation or a rematch. */
export const admitsGuests = ({
  stake,
  room,
  players,
}: Pick<MatchmakingTicket, "stake" | "room" | "players">): boolean =>
  stake === "0" && room !== undefined && players !== undefined;

/** Returns a ticket in a canonical form. The lobby only matches tickets for which it is the same. */
export const poolOf = (ticket: MatchmakingTicket): string =>
  JSON.stringify([settingsOf(ticket), ticket.room, ticket.players, ticket.drawsOpener === true]);

/**
 * Returns the text that a player signs to submit a matchmaking ticket.
 * @param challenge The challenge that the lobby sent on this WebSocket.
 */
export const ticketMessage = (challenge: string, ticket: MatchmakingTicket): string =>
  `COS GameNet lobby ${challenge} ${poolOf(ticket)}`;
