import { same, type BatchContext } from "../transition/authority";
import { stateHash, type PostedSegment, type StateHeader } from "../batch";
import type { LedgerCrypto } from "../crypto";
import type { L1QueueEntry } from "../transactions/l1QueueEntries";
import { decodeLeaf, encodeLeaf, type Leaf } from "../ledger/leaves";
import type { Witness } from "../ledger/ledger";
import type { LedgerView } from "../ledger/ledgerView";
import type { Asking } from "../transition/rulesCall";
import { executeSegment, type StepObserver } from "./segment";
import { TREE_DEPTH } from "../ledger/tree";

const NO_BYTES = new Uint8Array();
const ZERO = new Uint8Array(32);

interface SegmentEnd extends Omit<StateHeader, "root"> {
  readonly changed: Witness["leaves"];
  readonly claimed: Uint8Array;
}

/** Executes a batch beside the state of its parent, which it only reads: a whole ledger, or the leaves of a witness. */
export class BatchReplay implements LedgerView {
  nextLeaf: number;
  /** Present values of all leaves that were read or written. */
  readonly touched = new Map<number, Leaf | undefined>();
  private queue: bigint;
  private gas: bigint;
  /** Leaves that the present step has read or written, with their values before it. */
  private ofStep = new Map<number, Leaf | undefined>();
  private readonly ofSegment = new Set<number>();
  private readonly ends: SegmentEnd[] = [];

  /** @param read Returns a leaf's bytes in the parent's state; undefined or none for an empty leaf. */
  constructor(
    private readonly parent: StateHeader,
    private readonly read: (index: number) => Uint8Array | undefined,
  ) {
    ({ nextLeaf: this.nextLeaf, queue: this.queue, gas: this.gas } = parent);
  }

  /** Indices of the leaves that were written. */
  get written(): ReadonlySet<number> {
    return new Set(this.ends.flatMap(({ changed }) => changed.map(({ index }) => index)));
  }

  /** Reads a leaf without adding it to the touched ones. */
  peek(index: number): Leaf | undefined {
    return this.touched.has(index) ? this.touched.get(index) : decodeLeaf(this.read(index) ?? NO_BYTES);
  }

  leaf(index: number): Leaf | undefined {
    const leaf = this.peek(index);
    this.touched.set(index, leaf);
    if (!this.ofStep.has(index)) this.ofStep.set(index, leaf);
    return leaf;
  }

  put(index: number, leaf: Leaf | undefined): void {
    this.leaf(index);
    this.touched.set(index, leaf);
    this.ofSegment.add(index);
  }

  append(leaf: Leaf): number {
    this.put(this.nextLeaf, leaf);
    return this.nextLeaf++;
  }

  grant(gas: number): void {
    this.gas += BigInt(gas);
  }

  /** Returns the leaves that were touched since the last call, with their earlier values. */
  takeStep(): ReadonlyMap<number, Leaf | undefined> {
    const { ofStep } = this;
    this.ofStep = new Map();
    return ofStep;
  }

  /** Executes the next segment. `entries` are those of the whole batch. */
  *execute(
    { body, claimed }: PostedSegment,
    entries: readonly L1QueueEntry[],
    context: BatchContext,
    observe: StepObserver,
  ): Asking<void> {
    const entryAt = (number: bigint): L1QueueEntry => entries[Number(number - this.parent.queue)] as L1QueueEntry;
    this.queue = (yield* executeSegment(this, body, this.queue, entryAt, context, observe)).queue;
    const changed = [...this.ofSegment].map((index) => {
      const leaf = this.touched.get(index);
      return { index, bytes: leaf === undefined ? NO_BYTES : encodeLeaf(leaf) };
    });
    this.ofSegment.clear();
    this.ends.push({ changed, claimed, nextLeaf: this.nextLeaf, queue: this.queue, gas: this.gas });
  }

  /**
   * Returns the first executed segment that claims a false state; undefined if all are true. Throws a RangeError unless
   * the witness proves all touched leaves in the parent's state.
   */
  firstInvalidSegment(crypto: LedgerCrypto, { leaves, siblings }: Witness): number | undefined {
    const indices = new Set(leaves.map(({ index }) => index));
    const isComplete = indices.size === leaves.length && [...this.touched.keys()].every((index) => indices.has(index));
    const tree = new PartialTree(crypto, this.parent.root, siblings);
    if (!isComplete || !same(tree.write(leaves), this.parent.root)) {
      throw new RangeError("the leaves do not match the state before the batch");
    }
    const found = this.ends.findIndex(
      (end) => !same(stateHash(crypto, { ...end, root: tree.write(end.changed) }), end.claimed),
    );
    return found < 0 ? undefined : found;
  }
}

/** The paths of some leaves. The first `write` names them all, and takes their siblings from a multiproof. */
class PartialTree {
  private readonly levels = Array.from({ length: TREE_DEPTH }, () => new Map<number, Uint8Array>());
  private used = 0;

  constructor(
    private readonly crypto: LedgerCrypto,
    private root: Uint8Array,
    private readonly siblings: Witness["siblings"],
  ) {}

  /** Writes leaves and returns the root. */
  write(leaves: Witness["leaves"]): Uint8Array {
    if (leaves.length === 0) return this.root;
    const { keccak256 } = this.crypto;
    const sorted = leaves.toSorted((a, b) => a.index - b.index);
    let nodes = new Map(sorted.map(({ index, bytes }) => [index, bytes.length === 0 ? ZERO : keccak256(bytes)]));
    const pair = new Uint8Array(64);
    for (const level of this.levels) {
      for (const [index, hash] of nodes) level.set(index, hash);
      const parents = new Set([...nodes.keys()].map((index) => Math.floor(index / 2)));
      nodes = new Map();
      for (const parent of parents) {
        for (const side of [0, 1]) pair.set(this.node(level, 2 * parent + side), 32 * side);
        nodes.set(parent, pair.every((byte) => byte === 0) ? ZERO : keccak256(pair));
      }
    }
    return (this.root = nodes.get(0) ?? NO_BYTES);
  }

  private node(level: Map<number, Uint8Array>, index: number): Uint8Array {
    const node = level.get(index) ?? this.siblings[this.used++];
    if (node?.length !== 32) throw new RangeError("a sibling hash is missing from the Merkle proof");
    level.set(index, node);
    return node;
  }
}
