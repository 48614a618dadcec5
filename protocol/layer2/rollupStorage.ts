/** Storage slots of `Rollup`, for proofs. A test compares them with `tools/snapshots/layout.json`. */
export const ROLLUP_SLOT = { _head: 1n, _entries: 4n, _halts: 12n, _batchHashes: 13n } as const;

/**
 * The lookahead for halts of game moves, in seconds. A halt that begins within this time after a batch's timestamp is
 * the halt that the batch is executed with. Equal to `Rollup.MAX_CLOCK_LAG`.
 */
export const HALT_LOOKAHEAD_SECONDS = 900n;
