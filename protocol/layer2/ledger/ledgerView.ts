import type { Leaf, LeafKind } from "./leaves";

/** Access to leaves for a state transition. */
export interface LedgerView {
  readonly nextLeaf: number;
  /** Returns a leaf; undefined if empty. */
  leaf(index: number): Leaf | undefined;
  /** Writes a leaf; undefined empties it. */
  put(index: number, leaf: Leaf | undefined): void;
  /** Writes to the first unused index and returns it. */
  append(leaf: Leaf): number;
  /** Counts gas that a call to rules gets. It stays counted if the transaction is refused. */
  grant(gas: number): void;
}

/** Capacity of the tree: the next free index must fit into 32 bits too. */
export const TREE_CAPACITY = 2 ** 32 - 1;

export function hasCapacity(view: LedgerView, leaves: number): boolean {
  return view.nextLeaf + leaves <= TREE_CAPACITY;
}

/** Returns the leaf at `index` if it has this kind. */
export function leafOf<Kind extends LeafKind>(
  view: LedgerView,
  index: number,
  kind: Kind,
): Extract<Leaf, { readonly kind: Kind }> | undefined {
  const leaf = view.leaf(index);
  return leaf?.kind === kind ? (leaf as Extract<Leaf, { readonly kind: Kind }>) : undefined;
}
