/** The moves of a drawn game of tic-tac-toe, which fills all nine cells. */
export const CELLS = [4, 0, 8, 2, 1, 7, 3, 5, 6];
/** The time between two moves at a table. */
export const MOVE_MS = 5_000;
export const GAME_SECONDS = (CELLS.length * MOVE_MS) / 1_000;
/** The transactions of a game: its moves, and one each to open, join and settle the table. */
export const GAME_TRANSACTIONS = CELLS.length + 3;
