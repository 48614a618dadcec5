/**
 * Translates between a game's binary encoding and typed values, for user interfaces and bots. It decodes states, lists
 * a player's choices, and encodes moves. Players are numbered from 0.
 *
 * @typeParam View The decoded game state.
 * @typeParam Choice A decision that a player can make, such as a cell in tic-tac-toe.
 */
export interface GameBoard<View, Choice> {
  /** Decodes a game state. */
  read(state: Uint8Array): View;
  /** Returns the players who may move now. The list is empty once the game is over. */
  waitingFor(view: View): readonly number[];
  /** Returns the choices that a player has now. The list is empty if there is nothing to choose. */
  choices(view: View, player: number): readonly Choice[];
  /** Encodes a choice as a move. If the move is a commitment, its secret is saved in `secrets` before this resolves. */
  move(view: View, player: number, choice: Choice, secrets: Secrets): Promise<Uint8Array>;
  /**
   * Returns a move that is due but needs no decision, such as revealing a committed secret, or `undefined` if there is
   * none.
   *
   * @throws `SECRET_MISSING` if `secrets` lacks the secret, for example because the player committed on another device.
   */
  followUp(view: View, player: number, secrets: Secrets): Promise<Uint8Array | undefined>;
  /** Returns each player's share of the pot in basis points, or `undefined` until the game is over. */
  result(view: View): readonly number[] | undefined;
}

/**
 * Stores a player's secrets for commit-reveal moves. Each secret is stored under its public commitment, both in hex.
 */
export interface Secrets {
  /** Stores a secret. It must resolve only once the secret would survive a crash. */
  keep(publicValue: string, secret: string): Promise<void>;
  /** Returns the secret for a commitment, or `undefined` if this device does not have it. */
  find(publicValue: string): Promise<string | undefined>;
}

/**
 * A simple bot that can stand in for an opponent. It returns the choice of `player` in the decoded state `view`. Call
 * it only when that player has a choice to make. The sample bots throw `NOT_YOUR_TURN` otherwise.
 */
export type SimplePlayer<View, Choice> = (
  view: View,
  player: number,
  tools: {
    /** The bot's own secrets, which it needs to read hidden information such as its dice. */
    readonly secrets: Secrets;
    /** Returns a number of at least 0 and below 1. */ readonly random: () => number;
  },
) => Promise<Choice>;
