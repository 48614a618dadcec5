import type { Store } from "../store/store";

/**
 * The methods of `Store.rollup` that the layer 2 roles may use. Signing is not among them, because those roles sign
 * through a `CertifierKey`.
 */
export const ROLLUP_RECORDS = [
  "keepEntries",
  "dropEntry",
  "queueBlock",
  "entries",
  "keepCode",
  "code",
  "collect",
  "signaturesOf",
  "claimProof",
] as const;

/** The methods of `Store.retention` that the layer 2 roles may use. */
export const ROLLUP_PRUNING = ["pruneBatches", "pruneEntries"] as const;

/** The part of the store that layer 2's roles use. */
export interface Layer2Store {
  readonly rollup: Pick<Store["rollup"], (typeof ROLLUP_RECORDS)[number]>;
  readonly retention: Pick<Store["retention"], (typeof ROLLUP_PRUNING)[number]>;
  readonly transactions: Pick<Store["transactions"], "find">;
}
