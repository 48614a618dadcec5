import { MAX_MOVE_BYTES } from "./gameAnswer";

/* The messages between a board and its host, as JSON. Bytes are hex with `0x`. `sdk/BOARDS.md` explains them. */

/** A table as one seat sees it. States may be skipped, and the player's own move is shown before it is confirmed. */
export interface TableMessage {
  readonly type: "table";
  /** From 0; null for a spectator. */
  readonly seat: number | null;
  readonly seats: number;
  readonly state: string;
  /** The note of this seat's last move that had one. */
  readonly note: string | null;
  /** Rises with each confirmed move of this seat; absent for a spectator. */
  readonly nonce?: number | undefined;
  /** Each seat's share of the pot in basis points; null before the end. */
  readonly shares: readonly number[] | null;
  /** False while the host would refuse any move: one is on its way, the game has just begun, or it is over. */
  readonly canPlay: boolean;
  /** True if nobody sees this board, and it is to play the seat by itself. */
  readonly isProgram: boolean;
  /** The player's language, as a tag of BCP 47. */
  readonly language: string;
}

export type BoardRequest =
  | {
      readonly type: "play";
      readonly id: number;
      readonly move: string;
      /** The `nonce` of the table that the move was made for. A late copy of an earlier move could be legal too. */
      readonly nonce?: number;
      /** Secrets that a later move needs. The host stores them before it signs. */
      readonly note?: string;
      /** True if the move opens a commitment. At a high stake it waits until the others' commitments are certified. */
      readonly reveals?: boolean;
    }
  | { readonly type: "hash"; readonly id: number; readonly data: string };

/**
 * `MALFORMED`: a value is not hex, or exceeds `BOARD_LIMITS`.
 * `ILLEGAL`: the rules refuse the move. `BUSY`: `canPlay` is false, or the seat has moved since that `nonce`.
 * `NOT_STORED`: the note could not be kept.
 */
export type BoardError = "MALFORMED" | "RATE_LIMITED" | "ILLEGAL" | "BUSY" | "NOT_STORED";

/** The answer to a request. A move without an error is the host's business from then on. */
export interface AnswerMessage {
  readonly type: "answer";
  readonly id: number;
  /** Keccak-256 of the data. */
  readonly hash?: string;
  readonly error?: BoardError;
}

export type HostMessage = TableMessage | AnswerMessage;

/** Most bytes in a request, and most requests in a second. */
export const BOARD_LIMITS = { move: MAX_MOVE_BYTES, note: 1_024, data: 2_048, perSecond: 10 } as const;

/**
 * Headers of every answer that contains a board. Without `sandbox`, a board that is opened by its link could ask for the
 * player's passkey, also from a subdomain. The policy does not stop WebRTC; the allowlist does, in Chromium.
 */
export const BOARD_HEADERS = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy": [
    "sandbox allow-scripts",
    "default-src 'none'",
    "script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:",
    "style-src 'unsafe-inline'",
    "img-src data: blob:",
    "media-src data: blob:",
    "font-src data:",
    "connect-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'self'",
  ].join("; "),
  "connection-allowlist": "(); webrtc=block",
} as const;
