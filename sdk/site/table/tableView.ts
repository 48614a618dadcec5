import type { Position } from "../../board/host";
import type { L2Session } from "../../layer2/sequencerApi";

/** A snapshot of a layer 2 game for display, from the perspective of one player or a spectator. */
export interface TableView {
  /**
   * The stage of the game:
   * - `waiting`: the session has free seats, or has not been loaded yet.
   * - `playing`: the game is in progress.
   * - `over`: the game has a result. See `isProvisional` for whether it can still change, and `isPaid` for the payout.
   * - `gone`: the session ended without a result, ended too long ago to be looked up, or never existed.
   */
  readonly phase: "waiting" | "playing" | "over" | "gone";
  /** The most recently loaded session. */
  readonly session?: L2Session;
  /** The player's seat, counted from 0. It is `undefined` for a spectator. */
  readonly seat?: number | undefined;
  /**
   * The data to send to the game's board, or `undefined` before the game starts. It already includes the player's own
   * move while that move is being sent.
   */
  readonly position?: Position | undefined;
  /** The seats whose turn it may be. If the rules let several players move at once, this lists all seats. */
  readonly due: readonly number[];
  /** True if the player can resign now. See `Table.resign`. */
  readonly canResign: boolean;
  /**
   * The state of the player's latest resignation: `queued` until the session shows it, and then `done`. A queued one is
   * being sent if `isSending` is true. Otherwise, it waits for a position in which the rules accept it.
   */
  readonly resignation?: "queued" | "done" | undefined;
  /** True once the pot has been paid out. */
  readonly isPaid: boolean;
  /**
   * True while the result and the payout are only the sequencer's word, because no batch on layer 1 contains them yet.
   * If the sequencer loses its data in that time, the game resumes and the table sends the player's moves again.
   * Without the `forcing` option, a result is never confirmed, so this stays true.
   */
  readonly isProvisional: boolean;
  /** True if this session key cannot play the player's seat, for example because another device took it. */
  readonly isElsewhere: boolean;
  /** True while the player's move is being sent. */
  readonly isSending: boolean;
  /** The time at which requests to the server began to fail, in Unix milliseconds, or `undefined` if it responds. */
  readonly unavailableSince?: number | undefined;
  /** The error code with which the sequencer rejected the last action, unless the code is reported in `delay`. */
  readonly rejection?: string | undefined;
  /** The error code of a temporary rejection, such as `RATE_LIMITED`. The move is sent again automatically. */
  readonly delay?: string | undefined;
  /**
   * Set once the site's sponsor was asked to force the move through layer 1 because the sequencer did not include it.
   * It is `accepted` if the sponsor took the request, and `rejected` if the request failed.
   */
  readonly forcing?: "accepted" | "rejected" | undefined;
  /** True if the sequencer contradicts the batches posted on layer 1. The view then follows the posted batches. */
  readonly differs: boolean;
  /** True while a move that reveals a secret is held back until validators have certified all commitments. */
  readonly awaitsCertificate: boolean;
}

export const INITIAL_VIEW: TableView = {
  phase: "waiting",
  due: [],
  canResign: false,
  isPaid: false,
  isElsewhere: false,
  isSending: false,
  differs: false,
  awaitsCertificate: false,
  isProvisional: false,
};
