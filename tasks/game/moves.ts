import { getBytes, hexlify } from "ethers";
import { SdkError } from "../../sdk/errors";
import type { GameBoard } from "../../sdk/games/gameBoard";
import type { Position } from "./board";
import { secretsIn } from "./secrets";

/** Encodes a player's choice as a move, in hex. */
export async function moveOf<View, Choice>(
  game: GameBoard<View, Choice>,
  choice: Choice,
  position: Position,
): Promise<string> {
  const view = game.read(getBytes(position.state));
  return hexlify(await game.move(view, seatOf(position), choice, secretsIn(position.secretFile)));
}

/**
 * Returns the player's follow-up move in hex, or undefined if none is due. A follow-up is a move that involves no
 * choice, such as revealing a commitment.
 */
export async function followUpOf<View, Choice>(
  game: GameBoard<View, Choice>,
  position: Position,
): Promise<string | undefined> {
  const { state, secretFile } = position;
  try {
    const move = await game.followUp(game.read(getBytes(state)), seatOf(position), secretsIn(secretFile));
    return move && hexlify(move);
  } catch (error) {
    if (!(error instanceof SdkError) || error.code !== "SECRET_MISSING") throw error;
    throw new Error(`Your secret is not in ${secretFile}. Continue on the machine where you made the commitment.`, {
      cause: error,
    });
  }
}

function seatOf({ seat }: Position): number {
  if (seat === undefined) throw new Error("Not seated in this session. Use the account that joined it.");
  return seat;
}
