import type { TableSettings } from "./lobby";

/**
 * The path of a site's referee for real-time matches. A WebSocket to it carries the messages of `liveMessages.ts`. A
 * plain `GET` responds with 200 if the referee has the match, and with 404 and the error `UNKNOWN_MATCH` if it does
 * not. Both require the player's match token in the query parameter `MATCH_PARAMETER`.
 */
export const LIVE_PATH = "/live";
export const MATCH_PARAMETER = "match";

/** What the lobby gives one player for one real-time match. */
export interface MatchPass {
  /** The referee's lock, which must be the table's setup. It is 32 bytes in hex, and the same for all players. */
  readonly lock: string;
  /** The credential with which this player connects to `LIVE_PATH`. It is a signed token (see `MATCH_SUBJECT`). */
  readonly token: string;
}

/**
 * The path of the referee's routes for the lobby. It responds only to direct requests from the same machine.
 * - `POST /rooms` takes a `RoomRequest` and responds with a `RoomGrant`, or with an error whose code is a `RoomError`.
 * - `PUT /rooms/{lock}/table` takes a `RoomTable`, and binds the room to that table. It succeeds once per room,
 *   and must come before any other player is asked to join.
 * - `DELETE /rooms/{lock}` frees the owners of a room whose table has not started. If the bound table starts after
 *   all, its match is still played.
 */
export const ROOMS_PATH = "/rooms";

/** The lobby's request for a room, which is the referee's state for one match. */
export interface RoomRequest {
  readonly settings: TableSettings;
  /** The matched players. The first one opens the table. */
  readonly players: readonly RoomPlayer[];
}

/** A player in a `RoomRequest`. */
export interface RoomPlayer {
  /** The player's address, in lower case. */
  readonly owner: string;
  /** The client whose limits the room counts against: its own key, and the key of its IP address. */
  readonly client: { readonly id: string; readonly address: string };
}

/** The referee's response to a `RoomRequest`. */
export interface RoomGrant {
  readonly lock: string;
  /** One match token per player, in the order of the request. */
  readonly tokens: readonly string[];
}

/** The ID of the game session that a room referees. */
export interface RoomTable {
  /** The session's leaf index. */
  readonly index: number;
  /** The session's `opening`, as a decimal string. */
  readonly opening: string;
}

/**
 * The reason why the referee gives no room:
 * - `NOT_REFEREED`: the game is not a listed real-time game, or the settings are not those of a real-time table.
 * - `IN_A_MATCH`: a player is in an unfinished match.
 * - `TOO_MANY_MATCHES`: a player's client or IP address has reached its limit of rooms.
 * - `REFEREE_BUSY`: the referee is full, overloaded or shutting down.
 *
 * For `IN_A_MATCH` and `TOO_MANY_MATCHES`, the response's `owners` lists the players concerned.
 */
export type RoomError = "NOT_REFEREED" | "IN_A_MATCH" | "TOO_MANY_MATCHES" | "REFEREE_BUSY";
