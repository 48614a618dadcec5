/**
 * The work that a segment causes a follower. The state transition adds it to the state's `work` counter, for which the
 * batch rate limit charges. One unit of work is the time that one gas of the slowest EVM instruction takes, so a call to
 * a game's rules adds its gas limit. Mirrors `contracts/layer2/libraries/LedgerWork.sol`.
 */

/**
 * The bit of the counter that marks a state as forbidden. The batch rate limit cannot pay for so much work, so a batch
 * whose execution sets this bit can only be posted with a false state, which can be disproven.
 */
export const FORBIDDEN = 1n << 63n;
/** The work of consuming an L1 queue entry. A forced transaction also adds the work of its type. */
export const ENTRY_WORK = 6_000;

/**
 * The work of a transaction, without its changed leaves and its calls to rules. It covers a signature, reading leaves,
 * and loading the code of the rules.
 */
const TRANSACTION = 4_000;
/** The same for the types that can read many leaves without changing them. */
const MANY_READS = 10_000;
const KINDS_WITH_MANY_READS: ReadonlySet<string> = new Set([
  "SessionJoin",
  "SessionTimeout",
  "SessionSettle",
  "GiveSeat",
  "ItemTransfer",
  "ItemOffer",
  "ItemBuy",
]);
/** The work of storing a changed leaf. */
const LEAF = 800;
/** The work of each byte of a changed leaf. */
const BYTE = 6;
/** The work of hashing one node of the state tree. */
const NODE = 45;
/** The most leaves that one transaction changes. */
const MAX_LEAVES = 10;
/** The most bytes that those leaves have together. */
const MAX_BYTES = 4_000;
/** The most bytes that a session leaf has. */
const MAX_SESSION_BYTES = 1_700;
/** The most levels of the tree that one leaf is charged for. */
const MAX_LEVELS = 31;

/** An upper bound on the work of one L1 queue entry with its changed leaves, without calls to rules. */
export const HEAVIEST_ENTRY_WORK = ENTRY_WORK + MANY_READS + MAX_LEAVES * (LEAF + MAX_LEVELS * NODE) + MAX_BYTES * BYTE;
/** An upper bound on the work of a move, which changes only its session's leaf, without its call to the rules. */
export const HEAVIEST_MOVE_WORK = TRANSACTION + LEAF + MAX_LEVELS * NODE + MAX_SESSION_BYTES * BYTE;

/** Returns the work of a transaction of this type, without its changed leaves and its calls to rules. */
export function workOfTransaction(kind: string): number {
  return KINDS_WITH_MANY_READS.has(kind) ? MANY_READS : TRANSACTION;
}

/** The encodings of a leaf before and after it was written. An empty leaf is undefined or has no bytes. */
export interface WrittenLeaf {
  readonly index: number;
  readonly before: Uint8Array | undefined;
  readonly after: Uint8Array | undefined;
}

const NO_BYTES = new Uint8Array();

/** Returns true if a leaf was written with other bytes than it had. */
export function isChanged({ before = NO_BYTES, after = NO_BYTES }: WrittenLeaf): boolean {
  if (before.length !== after.length) return true;
  for (let i = 0; i < before.length; i++) {
    if (before[i] !== after[i]) return true;
  }
  return false;
}

/**
 * Returns the work of storing and hashing the leaves that a segment has changed. Each of them pays for the levels of the
 * tree that it does not share with the previous one, so the work grows with the tree.
 * @param written The leaves that the segment has written, in any order. Those that are unchanged add nothing.
 */
export function workOfChanges(written: readonly WrittenLeaf[]): number {
  let work = 0;
  let previous = 0;
  for (const { index, before, after } of written.filter(isChanged).sort((a, b) => a.index - b.index)) {
    const levels = Math.max(0, 31 - Math.clz32(index ^ previous));
    work += LEAF + BYTE * Math.max(before?.length ?? 0, after?.length ?? 0) + NODE * levels;
    previous = index;
  }
  return work;
}
