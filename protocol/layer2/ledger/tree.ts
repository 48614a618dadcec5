import { MemoryPages, PAGE_BYTES, type OpenPages, type Pages } from "./pages";

/** The number of levels above the leaves in the state tree. */
export const TREE_DEPTH = 32;

const HASH_BYTES = 32;
/**
 * The number of consecutive tree levels that share a storage page. A page holds a subtree with 64 nodes at its base, so
 * reading a Merkle path touches only a few pages.
 */
const LEVELS_IN_PAGE = 6;
/** The number of page sets (separate `Pages` stores) that a `LedgerTree` needs. */
export const TREE_PAGE_SETS = Math.ceil((TREE_DEPTH + 1) / LEVELS_IN_PAGE);

/** The number of nodes that `hashSome` hashes, which takes a few microseconds. */
const NODES_IN_STEP = 4;

type Hash = (bytes: Uint8Array) => Uint8Array;

/** The node hashes of one level of the tree. A hash that was never written reads as zero. */
class Level {
  /** The base-2 logarithm of the number of hashes that this level stores in each page. */
  private readonly bits: number;
  /** The position of this level's first hash within a page. It follows the hashes of the lower levels. */
  private readonly first: number;

  constructor(
    private readonly pages: Pages,
    depth: number,
  ) {
    this.bits = LEVELS_IN_PAGE - (depth % LEVELS_IN_PAGE);
    this.first = 2 * ((1 << LEVELS_IN_PAGE) - (1 << this.bits));
  }

  get(index: number): Uint8Array {
    const page = this.pages.read(index >>> this.bits);
    if (page === undefined) return ZERO;
    const start = this.startOf(index);
    return page.subarray(start, start + HASH_BYTES);
  }

  /** Returns two adjacent sibling hashes, starting at the even `index`. At least one of them must have been written. */
  pair(index: number): Uint8Array {
    const start = this.startOf(index);
    return (this.pages.read(index >>> this.bits) as Uint8Array).subarray(start, start + 2 * HASH_BYTES);
  }

  set(index: number, hash: Uint8Array): void {
    this.page(index >>> this.bits).set(hash, this.startOf(index));
  }

  private startOf(index: number): number {
    return (this.first + (index & ((1 << this.bits) - 1))) * HASH_BYTES;
  }

  private page(number: number): Uint8Array {
    const found = this.pages.edit(number);
    if (found !== undefined) return found;
    const page = new Uint8Array(PAGE_BYTES);
    this.pages.put(number, page);
    return page;
  }
}

const ZERO = new Uint8Array(HASH_BYTES);

/**
 * The sibling hashes needed to verify several leaves at once. They are ordered level by level from the leaves upward,
 * and by ascending index within each level.
 */
export type Multiproof = readonly Uint8Array[];

/**
 * The sparse Merkle tree over the leaf hashes of the layer 2 state. Leaves are allocated from index 0 upward, so the
 * hashes of each level are stored contiguously. A node is zero if both of its children are zero. Hashing is deferred
 * until `root` or `hashSome` is called, so each changed node is rehashed once.
 */
export class LedgerTree {
  private readonly levels: readonly Level[];
  private changed = new Set<number>();
  /** The rehashing that `hashSome` has begun but not finished. */
  private rehashing: Iterator<void> | undefined;

  /** @param open Opens one of the `TREE_PAGE_SETS` sets of pages. */
  constructor(
    private readonly keccak256: Hash,
    open: OpenPages = () => new MemoryPages(),
  ) {
    const sets = Array.from({ length: TREE_PAGE_SETS }, (_, set) => open(set));
    this.levels = Array.from(
      { length: TREE_DEPTH + 1 },
      (_, depth) => new Level(sets[Math.floor(depth / LEVELS_IN_PAGE)] as Pages, depth),
    );
  }

  /**
   * Writes a leaf hash.
   * @param hash The new hash, or zero to clear the leaf.
   */
  set(index: number, hash: Uint8Array): void {
    (this.levels[0] as Level).set(index, hash);
    this.changed.add(index);
  }

  root(): Uint8Array {
    while (this.hashSome());
    return (this.levels[TREE_DEPTH] as Level).get(0).slice();
  }

  /** Does a small part of the hashing that `root` would otherwise do. Returns false if nothing was left to do. */
  hashSome(): boolean {
    if (this.rehashing === undefined && this.changed.size === 0) return false;
    this.rehashing ??= this.rehash();
    if (this.rehashing.next().done === true) this.rehashing = undefined;
    return true;
  }

  private *rehash(): Generator<void> {
    let hashed = 0;
    const nodes = Uint32Array.from(this.changed).sort();
    let count = nodes.length;
    this.changed = new Set();
    for (let depth = 0; depth < TREE_DEPTH; depth++) {
      const level = this.levels[depth] as Level;
      const above = this.levels[depth + 1] as Level;
      let parents = 0;
      for (let i = 0; i < count; i++) {
        const parent = (nodes[i] as number) >>> 1;
        // Siblings have the same parent.
        if (parents > 0 && nodes[parents - 1] === parent) continue;
        above.set(parent, this.node(level.pair(2 * parent)));
        nodes[parents++] = parent;
        if (++hashed % NODES_IN_STEP === 0) yield;
      }
      count = parents;
    }
  }

  /**
   * Returns a multiproof for the given leaves. Call `root` first if the tree has changed, so that the inner nodes are
   * up to date.
   * @param indices The leaf indices, in ascending order and without duplicates.
   */
  prove(indices: readonly number[]): Multiproof {
    const siblings: Uint8Array[] = [];
    let nodes = [...indices];
    for (const level of this.levels.slice(0, TREE_DEPTH)) {
      const parents: number[] = [];
      for (let i = 0; i < nodes.length; i++) {
        const node = nodes[i] as number;
        const sibling = node % 2 === 0 ? node + 1 : node - 1;
        if (node % 2 === 0 && nodes[i + 1] === sibling) i++;
        else siblings.push(level.get(sibling).slice());
        parents.push(Math.floor(node / 2));
      }
      nodes = parents;
    }
    return siblings;
  }

  private node(pair: Uint8Array): Uint8Array {
    return isZero(pair) ? ZERO : this.keccak256(pair);
  }
}

function isZero(bytes: Uint8Array): boolean {
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== 0) return false;
  return true;
}

/** Computes the root of a multiproof; undefined if it has too few or too many siblings. */
export function rootOf(
  keccak256: Hash,
  indices: readonly number[],
  hashes: readonly Uint8Array[],
  proof: Multiproof,
): Uint8Array | undefined {
  let nodes = indices.map((index, i) => ({ index, hash: hashes[i] as Uint8Array }));
  let used = 0;
  for (let depth = 0; depth < TREE_DEPTH; depth++) {
    const parents: { index: number; hash: Uint8Array }[] = [];
    for (let i = 0; i < nodes.length; i++) {
      const { index, hash } = nodes[i] as { index: number; hash: Uint8Array };
      const next = nodes[i + 1];
      const joined = index % 2 === 0 && next?.index === index + 1;
      const sibling = joined ? next.hash : proof[used++];
      if (sibling === undefined) return undefined;
      if (joined) i++;
      const pair = new Uint8Array(2 * HASH_BYTES);
      pair.set(index % 2 === 0 ? hash : sibling, 0);
      pair.set(index % 2 === 0 ? sibling : hash, HASH_BYTES);
      parents.push({ index: Math.floor(index / 2), hash: isZero(pair) ? ZERO : keccak256(pair) });
    }
    nodes = parents;
  }
  return used === proof.length && nodes.length === 1 ? nodes[0]?.hash : undefined;
}
