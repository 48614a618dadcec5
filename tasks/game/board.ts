/**
 * A game session as one account sees it. It contains everything that a board needs to draw the game and parse a move.
 */
export interface Position {
  /** The game state, hex-encoded. */
  readonly state: string;
  readonly players: number;
  /** The viewing account's seat, or undefined for a spectator. */
  readonly seat: number | undefined;
  /** Path of the file that stores this account's secrets for the session. */
  readonly secretFile: string;
}

/** The terminal interface of a game. It draws the state as text and parses the moves that a player types. */
export interface Board {
  /** Describes how to type a move that can be made now. */
  hint(position: Position): string;
  draw(position: Position): Promise<readonly string[]>;
  /** Converts typed text to a hex-encoded move. If the move is a commitment, this also saves its secret. */
  move(text: string, position: Position): Promise<string>;
}
