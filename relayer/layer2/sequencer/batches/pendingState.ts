import { decodeLeaf, type Leaf } from "../../../../protocol/layer2/ledger/leaves";
import type { Prepared } from "./assembler";
import { signingOf } from "../../../../protocol/layer2/transactions/signing";
import type { Engine, Execution } from "../execution/engine";
import type { Receipt } from "../execution/receipts";
import { isFree } from "../../../../protocol/layer2/transition/seats";

/** Returns a leaf of the pending state, open batch included. */
export function leafOf(engine: Engine, index: number): Leaf | undefined {
  const { ledger, open } = engine;
  if (index === 0) return undefined;
  if (open !== undefined && open.segment.count > 0) return ledger.leaf(index);
  // Read without touching the leaf, which would add it to the next segment's witness.
  const bytes = ledger.bytes(index);
  return bytes === undefined ? undefined : decodeLeaf(bytes);
}

/** Returns the nonce that a transaction would consume if it were executed now, or undefined if it has no signer. */
export function nonceOf(engine: Engine, { signed }: Prepared): bigint | undefined {
  const leaves = { leaf: (index: number) => leafOf(engine, index) };
  return signingOf(leaves, signed.transaction)?.nonce;
}

/**
 * Receipt of an applied transaction.
 * @param nonce Nonce before the execution.
 */
export function receiptOf(
  { hash, signed }: Prepared,
  { place, changes }: Execution & { readonly result: 0 },
  nonce: bigint | undefined,
): Receipt {
  const leaves = changes.filter(({ before, after }) => isFree(before) && after !== undefined);
  return { hash, kind: signed.transaction.kind, place, nonce, leaves: leaves.map(({ index }) => index) };
}
