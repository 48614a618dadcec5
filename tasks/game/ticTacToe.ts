import { getBytes } from "ethers";
import { ticTacToe } from "../../sdk/games/ticTacToe";
import type { Board } from "./board";
import { moveOf } from "./moves";

const MARKS = ["X", "O"] as const;

export const terminalTicTacToe: Board = {
  hint: () => "the number of a free cell",
  async draw({ state, seat }) {
    const { cells } = ticTacToe.read(getBytes(state));
    const marks = cells.map((player, cell) => (player === undefined ? `${cell + 1}` : MARKS[player]));
    const rows = [0, 3, 6].map((first) => `   ${marks.slice(first, first + 3).join(" │ ")}`);
    const lines = rows.flatMap((row, index) => (index === 0 ? [row] : ["  ───┼───┼───", row]));
    return seat === undefined ? lines : [...lines, `  you are ${MARKS[seat] ?? "?"}`];
  },
  async move(text, position) {
    if (!/^[1-9]$/.test(text)) throw new Error(`"${text}" is not a cell. Enter a number from 1 to 9.`);
    return moveOf(ticTacToe, Number(text) - 1, position);
  },
};
