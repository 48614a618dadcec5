/** The moves of a drawn game of tic-tac-toe, which fills all nine cells. */
export const CELLS = [4, 0, 8, 2, 1, 7, 3, 5, 6];
/** The time between two moves at a table. */
export const MOVE_MS = 5_000;
export const GAME_SECONDS = (CELLS.length * MOVE_MS) / 1_000;
/** The transactions of a game: its moves, and one each to open, join and settle the table. */
export const GAME_TRANSACTIONS = CELLS.length + 3;

/** Calls `work` for each index below `count`, with at most `atOnce` calls in progress. Returns the results in order. */
export async function inParallel<Result>(
  count: number,
  atOnce: number,
  work: (index: number) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) {
      const index = next;
      next += 1;
      results[index] = await work(index);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  return results;
}
