import { MAX_MOVE_BYTES, isEncodableMove } from "../../protocol/game/gameCall";
import type { Session } from "../session";
import type { Board } from "./board";
import { terminalLiarsDice } from "./liarsDice";
import { terminalRockPaperScissors } from "./rockPaperScissors";
import { terminalTicTacToe } from "./ticTacToe";

/** The terminal boards of the sample games, keyed by the name of the rules contract. */
const BOARDS = {
  TicTacToe: terminalTicTacToe,
  RockPaperScissors: terminalRockPaperScissors,
  LiarsDice: terminalLiarsDice,
} as const;

/** Board for games without one of their own: states and moves are in hex. */
const hexBoard: Board = {
  hint: () => "a move in hex, such as 0x01",
  draw: ({ state }) => Promise.resolve([`  state ${state}`]),
  async move(text) {
    const hex = text.startsWith("0x") ? text : `0x${text}`;
    if (!isEncodableMove(hex)) {
      throw new Error(`"${text}" is not a valid move. Enter at most ${MAX_MOVE_BYTES} bytes of hex.`);
    }
    return Promise.resolve(hex);
  },
};

/**
 * Selects the terminal board for a rules contract by comparing its bytecode with the sample games. Falls back to the
 * hex board.
 */
export async function boardOf(session: Session, rules: string): Promise<Board> {
  const code = await session.provider.getCode(rules);
  for (const name of Object.keys(BOARDS) as (keyof typeof BOARDS)[]) {
    const { deployedBytecode } = await session.artifacts(name);
    if (deployedBytecode === code) return BOARDS[name];
  }
  return hexBoard;
}
