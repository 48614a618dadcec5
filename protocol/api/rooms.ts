import type { TableSettings } from "./lobby";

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
