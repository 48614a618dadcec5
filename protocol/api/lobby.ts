/** Path of a site's lobby: a WebSocket for the messages below, and `GET` for the waiting players. */
export const LOBBY_PATH = "/lobby";
/** Time that the opener gets to open a table, and then the others to sit down. */
export const SIT_MS = 10_000;
/** Time in which a table can start, and a join be used. After it the sequencer returns the stakes. */
export const START_SECONDS = 60;

/** Terms of a table, which all its players have wished for. */
export interface TableTerms {
  /** Number in `GameRegistry`. */
  readonly gameId: number;
  /** Each player's stake, in wei, decimal. */
  readonly stake: string;
  readonly seats: number;
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  /** True if each player may show an item. */
  readonly allowsItems: boolean;
}

/** A wish to play. It stakes nothing, and ends with its socket. */
export interface Wish extends TableTerms {
  /** Only wishes with the same room meet: the secret of an invitation, or the table before a rematch. */
  readonly room?: string | undefined;
  /** The owners who are to play, in lower case. The first one opens. */
  readonly players?: readonly string[] | undefined;
}

export type ToLobby =
  | { readonly type: "hello" }
  /** @property signature Of `wishText`, by a session key of the account (EIP-191). */
  | { readonly type: "wish"; readonly wish: Wish; readonly account: number; readonly signature: string }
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
  | { readonly type: "refused"; readonly error: "FORGED" | "UNDERFUNDED" | "BUSY" | "REPLACED" | "TOO_SLOW" };

/** An entry of the answer to `GET /lobby?game&room`: the players who wait for these terms. */
export interface WaitingPlayers extends TableTerms {
  readonly count: number;
  /** Time that the first of them has waited. */
  readonly seconds: number;
}

/** Returns a wish's terms alone, in a fixed order. */
export const termsOf = ({ gameId, stake, seats, moveSeconds, lifeSeconds, allowsItems }: TableTerms): TableTerms => ({
  ...{ gameId, stake, seats, moveSeconds, lifeSeconds, allowsItems },
});

/** Returns the wish for a rematch, which the next player opens. @param table The name of the table before. */
export const rematchOf = (terms: TableTerms, table: string, owners: readonly string[]): Wish => ({
  ...termsOf(terms),
  ...{ room: table, players: [...owners.slice(1), ...owners.slice(0, 1)] },
});

/** The text that a player signs. @param challenge The lobby's, for this socket. */
export const wishText = (challenge: string, wish: Wish): string =>
  `COS GameNet lobby ${challenge} ${JSON.stringify([termsOf(wish), wish.room, wish.players])}`;
