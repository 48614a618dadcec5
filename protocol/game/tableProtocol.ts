import { MAX_MOVE_BYTES } from "./gameCall";

/*
 * The JSON messages that a board (a game's user interface) exchanges with the host that runs it. Bytes are encoded as
 * 0x-prefixed hex. See `docs/guides/games/engines.md#table-protocol` for details.
 */

/**
 * A table update that the host sends to a board, from the perspective of one seat. A board may not receive every
 * intermediate state, and it receives the result of its own move before that move is confirmed.
 */
export interface TableMessage {
  /** Identifies the message as a table update. */
  readonly type: "table";
  /** The player's seat, counted from 0, or `null` for a spectator. */
  readonly seat: number | null;
  /** The number of players. */
  readonly seats: number;
  /** The game state in the game's own encoding, as 0x-prefixed hex. In a real-time match, it is the predicted world. */
  readonly state: string;
  /** The private data stored with this seat's most recent move that had a note, in hex, or `null` if there is none. */
  readonly note: string | null;
  /** A counter that increases with each confirmed move of this seat. It is absent for a spectator. */
  readonly nonce?: number | undefined;
  /** Each seat's share of the pot in basis points, or `null` until the game is over. */
  readonly shares: readonly number[] | null;
  /**
   * False while the host would reject any move, because a move is being sent, the game has only just started, or it is
   * over. True does not mean that it is this seat's turn.
   */
  readonly canPlay: boolean;
  /** True if the board is hidden and should play this seat as a bot. */
  readonly isBot: boolean;
  /** The player's language, as a BCP 47 tag such as `en`. */
  readonly language: string;
  /** True if the player has turned sound off. The board must then play no sound. */
  readonly isMuted?: boolean;
  /** True until the player has finished a game of this kind on this device. The board can then explain its rules. */
  readonly isFirstGame?: boolean;
  /**
   * Each seat's name, as the host shows it. A name can arrive in a later update, and some hosts send none. Players
   * choose their names, so display them as text, never as HTML.
   */
  readonly names?: readonly string[];
  /** The running clock. It is absent in a game without time limits, in a replay and after the end. */
  readonly clock?: {
    /** The seats that must move. */
    readonly seats: readonly number[];
    /**
     * When their time runs out, on the scale of this device's `Date.now()`. It is accurate to about a second, and the
     * host sends no update as time passes. The time left can be negative, because a late player may move until someone
     * claims the timeout, and it can exceed `moveSeconds` after an outage.
     */
    readonly deadlineMs: number;
    /** The table's time limit for one move. */
    readonly moveSeconds: number;
  };
  /** In a real-time match, the number of ticks that have led to `state`. A correction can repeat or lower it. */
  readonly tick?: number;
  /** In a real-time match, the last tick that the referee has confirmed. Anything after it can still be undone. */
  readonly confirmedTick?: number;
  /**
   * In a real-time match, the seconds until it starts or resumes, or 0 while it runs. A value above 3 means that the
   * referee is waiting for another player.
   */
  readonly startsIn?: number;
}

/** One round of a single-player game, scored as in golf. Both numbers are integers from 1 to 99. */
export interface RoundSummary {
  /** The number of attempts that a good player needs. */
  readonly par: number;
  /** The number of attempts that the player took, including any penalties. */
  readonly attempts: number;
}

/** What a board reports about a finished game, for the host's result screen. It has no effect on the payout. */
export interface GameSummary {
  /** Each seat's final score, as integers from -999,999 to 999,999. Leave it out if the game has no scores. */
  readonly scores?: readonly number[] | undefined;
  /**
   * Up to nine rounds of a single-player game. The host shows them as a scorecard, with a trophy if the total is at most
   * par. A run without rounds gets no trophy.
   */
  readonly rounds?: readonly RoundSummary[] | undefined;
  /** How long the host should let the board's last animation run before it shows the result, at most 5,000 ms. */
  readonly animationMs?: number | undefined;
}

/**
 * A request from a board to its host. `play` makes a move, `hash` computes the Keccak-256 hash of `data`, and `summary`
 * describes a finished game. The board chooses the `id`, and the host repeats it in the response. Bytes are 0x-prefixed
 * hex. In a real-time match, `input` sets the seat's input to an integer from 0 to 65,535, and has no response.
 */
export type BoardRequest =
  | {
      readonly type: "play";
      readonly id: number;
      /** The move in the game's own encoding. */
      readonly move: string;
      /**
       * The `nonce` of the table update that the move was made for. It stops the host from applying a delayed copy of
       * an earlier move, which might still be legal.
       */
      readonly nonce?: number;
      /** Private data that a later move needs, such as a secret. The host stores it before it signs the move. */
      readonly note?: string;
      /**
       * True if the move reveals a committed secret. With a high wager, the host holds the move back until validators
       * have certified the other players' commitments.
       */
      readonly reveals?: boolean;
    }
  | { readonly type: "input"; readonly value: number }
  | { readonly type: "hash"; readonly id: number; readonly data: string }
  | ({ readonly type: "summary"; readonly id: number } & GameSummary);

/**
 * The reason why a host rejected a board's request:
 * - `MALFORMED`: a value has the wrong type, is not hex, or exceeds its limit in `BOARD_LIMITS` or `SUMMARY_LIMITS`.
 * - `RATE_LIMITED`: the board sent more than ten requests in a second.
 * - `ILLEGAL`: the game's rules reject the move.
 * - `BUSY`: `canPlay` is false, or the seat has moved since the request's `nonce`.
 * - `NOT_STORED`: the host could not store the move and its note.
 */
export type BoardError = "MALFORMED" | "RATE_LIMITED" | "ILLEGAL" | "BUSY" | "NOT_STORED";

/** The host's response to a `BoardRequest`. If it accepts a move, the host is responsible for delivering it. */
export interface ResponseMessage {
  /** Identifies the message as a response. */
  readonly type: "response";
  /** The `id` of the request. */
  readonly id: number;
  /** The Keccak-256 hash of the data, in response to a `hash` request. */
  readonly hash?: string;
  /** The reason for a rejection. It is absent if the request succeeded. */
  readonly error?: BoardError;
}

/** A message from a host to its board: a table update, or the response to a request. */
export type HostMessage = TableMessage | ResponseMessage;

/**
 * The limits on a board's requests: the maximum size of each field in bytes, and the maximum number of requests per
 * second.
 */
export const BOARD_LIMITS = { move: MAX_MOVE_BYTES, note: 1_024, data: 2_048, perSecond: 10 } as const;

/** The limits on a `GameSummary`: the number and size of its scores and rounds, and the animation's duration. */
export const SUMMARY_LIMITS = { scores: 8, score: 999_999, rounds: 9, attempts: 99, animationMs: 5_000 } as const;

/**
 * Returns the HTTP headers of a response that contains a board. Without `sandbox`, a board would have the storage and
 * the passkeys of the domain that serves it. The content security policy does not block WebRTC, but
 * `connection-allowlist` does so in Chromium.
 * @param embedder The only origin that may show the board in a frame. Defaults to the origin that serves the board.
 */
export const boardHeaders = (embedder = "'self'") => ({
  "content-type": "text/html; charset=utf-8",
  "content-security-policy": [
    "sandbox allow-scripts",
    "default-src 'none'",
    "script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:",
    "style-src 'unsafe-inline'",
    "img-src data: blob:",
    "media-src data: blob:",
    "font-src data: blob:",
    "connect-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
    `frame-ancestors ${embedder}`,
  ].join("; "),
  "connection-allowlist": "(); webrtc=block",
});
