/**
 * The path of a site's referee for real-time matches. A WebSocket to it carries the messages of `liveMessages.ts`. A
 * plain `GET` responds with 200 if the referee has the match, and with 404 and the error `UNKNOWN_MATCH` if it does
 * not. Both require the player's match token in the query parameter `MATCH_PARAMETER`.
 */
export const LIVE_PATH = "/live";
export const MATCH_PARAMETER = "match";
/** The optional query parameters of a WebSocket that carry an `Attempt`. */
export const PAGE_PARAMETER = "page";
export const ATTEMPT_PARAMETER = "attempt";

/** One attempt of a page to connect. Attempts can arrive in any order, so the referee compares their numbers. */
export interface Attempt {
  /** A random ID of 1 to 64 letters, digits, hyphens or underscores, which the page keeps for all its attempts. */
  readonly page: string;
  /** A whole number of at most nine digits, which grows with each attempt of the page. */
  readonly number: number;
}

/** What the lobby gives one player for one real-time match. */
export interface MatchPass {
  /** The referee's lock, which must be the table's setup. It is 32 bytes in hex, and the same for all players. */
  readonly lock: string;
  /** The credential with which this player connects to `LIVE_PATH`. It is a JSON Web Token. See `MATCH_SUBJECT`. */
  readonly token: string;
}

/** Every `RoomError`. */
export const ROOM_ERRORS = ["NOT_REFEREED", "IN_A_MATCH", "TOO_MANY_MATCHES", "REFEREE_BUSY"] as const;

/**
 * The reason why the referee gives no room:
 * - `NOT_REFEREED`: the game is not a listed real-time game, or the settings are not those of a real-time table.
 * - `IN_A_MATCH`: a player is in an unfinished match.
 * - `TOO_MANY_MATCHES`: a player's client or IP address has reached its limit of rooms.
 * - `REFEREE_BUSY`: the referee is full, overloaded or shutting down.
 *
 * For `IN_A_MATCH` and `TOO_MANY_MATCHES`, the response's `owners` lists the players concerned.
 */
export type RoomError = (typeof ROOM_ERRORS)[number];
