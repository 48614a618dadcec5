import type { GameBoard } from "./gameBoard";

const CELLS = 9;
/** Bit mask with one bit per cell. */
const ALL_CELLS = 2 ** CELLS - 1;
const LINES = [
  [0, 1, 2],
  [3, 4, 5],
  [6, 7, 8],
  [0, 3, 6],
  [1, 4, 7],
  [2, 5, 8],
  [0, 4, 8],
  [2, 4, 6],
] as const;

type Line = readonly [number, number, number];

export interface TicTacToeView {
  /**
   * The nine cells, row by row. Each holds the number of the player who marked it, or `undefined` if it is empty.
   * Player 0 moves first.
   */
  readonly cells: readonly (number | undefined)[];
  /** The cells of the winning line, if any. If one move completes two lines, this is the first of them. */
  readonly line: Line | undefined;
  /** The player who missed the deadline, or resigned. */
  readonly late: number | undefined;
}

/** A cell from 0 to 8, row by row. */
export type TicTacToeChoice = number;

/**
 * The state decoder and move encoder for the tic-tac-toe sample game. A choice is a cell from 0 to 8, counted row by
 * row. Player 0 moves first.
 */
export const ticTacToe: GameBoard<TicTacToeView, TicTacToeChoice> = {
  read(state) {
    // From the lowest bit: player 0's cells, player 1's cells, and the timed-out player's number plus 1 (0 if none).
    const bits = state.reduce((value, byte) => value * 256 + byte, 0);
    const cells = Array.from({ length: CELLS }, (_, cell) =>
      [0, 1].find((player) => ((bits >> (player * CELLS)) & ALL_CELLS & (1 << cell)) !== 0),
    );
    const late = bits >> (2 * CELLS);
    return { cells, line: lineIn(cells), late: late === 0 ? undefined : late - 1 };
  },

  waitingFor(view) {
    return isOver(view) ? [] : [freeCells(view).length % 2 === 1 ? 0 : 1];
  },

  choices(view, player) {
    return ticTacToe.waitingFor(view).includes(player) ? freeCells(view) : [];
  },

  async move(_view, _player, cell) {
    return Uint8Array.of(cell);
  },

  async followUp() {
    return undefined;
  },

  result(view) {
    if (!isOver(view)) return undefined;
    const { cells, line, late } = view;
    const winner = late === undefined ? line && cells[line[0]] : 1 - late;
    return winner === undefined ? [5_000, 5_000] : [0, 1].map((player) => (player === winner ? 10_000 : 0));
  },
};

/** Returns the first line whose cells all have the same player's mark. */
export function lineIn(cells: TicTacToeView["cells"]): Line | undefined {
  return LINES.find(([first, ...others]) => {
    const player = cells[first];
    return player !== undefined && others.every((cell) => cells[cell] === player);
  });
}

function freeCells({ cells }: TicTacToeView): readonly number[] {
  return [...cells.keys()].filter((cell) => cells[cell] === undefined);
}

function isOver(view: TicTacToeView): boolean {
  return view.late !== undefined || view.line !== undefined || freeCells(view).length === 0;
}
