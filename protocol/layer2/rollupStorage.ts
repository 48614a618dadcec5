/** Storage slots of `Rollup`, for proofs. A test compares them with `tools/snapshots/layout.json`. */
export const ROLLUP_SLOT = { _head: 1n, _entries: 4n, _halts: 12n, _batchHashes: 13n } as const;

/** Seconds after a batch's time within which a halt that begins counts for it: `Rollup.MAX_CLOCK_LAG`. */
export const HALT_LOOKAHEAD_SECONDS = 900n;
