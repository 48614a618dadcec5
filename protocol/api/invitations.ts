import { settingsOf, type MatchmakingTicket, type TableSettings } from "./lobby";

/** The path of a site's invitations API. See `docs/specification/services/web.md#invitations`. */
export const INVITATIONS_PATH = "/invitations";
/** The time for which an invitation can be used, in seconds. */
export const INVITATION_SECONDS = 86_400;
/** The number of open invitations that one player can have. A further one cancels the oldest. */
export const MAX_INVITATIONS = 10;
/** Matches an invitation's ID. The ID is a secret, because anyone who knows it can accept the invitation. */
export const INVITATION_ID = /^[0-9a-z]{12}$/;

/** Returns the path of an invitation's page. */
export const invitationPath = (id: string): string => `/i/${id}`;

/** An invitation to a game. It locks no funds: the players take their seats only when all of them are present. */
export interface Invitation {
  readonly id: string;
  /** The address of the player who sent it, in lower case. */
  readonly host: string;
  readonly settings: TableSettings;
  /** The addresses of the players who have accepted. */
  readonly invitees: readonly string[];
  /** All players, once every seat is accepted. Their order says nothing about their seats. */
  readonly players?: readonly string[] | undefined;
  readonly state: "open" | "cancelled" | "started";
  /** The name of the table, once the game has started. */
  readonly table?: string | undefined;
  /** The time at which it expires, in Unix seconds. */
  readonly expires: number;
}

/**
 * A change that a player asks for:
 * - `create` makes an invitation. `nonce` is a random secret, and `language` is that of the link's preview.
 * - `join` accepts an invitation, or reports that one of its players has come back and is waiting.
 * - `leave` gives up an invitee's seat. For the host, it cancels the invitation.
 * - `start` reports that the game has started, which uses up the invitation. Its players must be playing at `table`.
 */
export type InvitationAction =
  | { readonly type: "create"; readonly settings: TableSettings; readonly nonce: string; readonly language: string }
  | { readonly type: "join" | "leave"; readonly id: string }
  | { readonly type: "start"; readonly id: string; readonly table: string };

/**
 * Returns the challenge and the ticket whose `ticketMessage` a player signs to authorize an action. Only creating and
 * joining need funds for the wager, so the ticket of any other action has none.
 * @param network The `id` of the site's network.
 */
export function actionTicket(network: string, action: InvitationAction, settings: TableSettings) {
  const { type } = action;
  const subject =
    action.type === "create"
      ? [action.nonce, action.language]
      : [action.id, ...(action.type === "start" ? [action.table] : [])];
  const stake = type === "create" || type === "join" ? settings.stake : "0";
  return { challenge: ["invitation", network, type, ...subject].join(" "), ticket: { ...settingsOf(settings), stake } };
}

/**
 * Returns the ticket with which an invitation's players meet in the lobby, or `undefined` while it has free seats. The
 * lobby draws who moves first, so that nobody can know it while deciding whether to keep the invitation.
 */
export const ticketOf = ({ id, settings, players }: Invitation): MatchmakingTicket | undefined =>
  players && { ...settings, room: id, players, drawsOpener: true };
