import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { changedLeaves } from "./leafChanges";
import type { KnownBatch } from "./knownBatch";

/**
 * The sequence of executed batches, from the last final batch to the latest. Each batch is stored with its leaf
 * changes, so that it can be undone or redone.
 */
export interface Journal {
  /** The last final batch, or the one that the replica started from. */
  readonly first: KnownBatch;
  readonly last: KnownBatch;
  /** True if it is time to call `save`. */
  readonly isDue: boolean;
  /** Returns the batch with this number. */
  at(number: bigint): KnownBatch | undefined;
  find(hash: string): KnownBatch | undefined;
  /** Returns the encoded leaf changes of a batch. They are available for every batch except `first`. */
  changes(number: bigint): Uint8Array;
  push(batch: KnownBatch, changes: Uint8Array): void;
  /** Removes the last batch. */
  pop(): void;
  /** Removes the first batch. */
  shift(): void;
  /**
   * Persists the journal together with the ledgers that share its storage. Neither may be modified until the promise
   * resolves.
   */
  save(): Promise<void>;
}

/** Undoes a batch. The ledger must hold the state after that batch, and is left at the parent's state. */
export function undoBatch(journal: Journal, number: bigint, ledger: Ledger): void {
  moveTo(ledger, journal, { to: number - 1n, by: number, side: "before" });
}

/** Reapplies a batch's stored changes to a ledger that holds the parent's state. */
export function redoBatch(journal: Journal, number: bigint, ledger: Ledger): void {
  moveTo(ledger, journal, { to: number, by: number, side: "after" });
}

function moveTo(
  ledger: Ledger,
  journal: Journal,
  { to, by, side }: { readonly to: bigint; readonly by: bigint; readonly side: "before" | "after" },
): void {
  const reached = journal.at(to);
  if (reached === undefined) {
    throw new RangeError(
      `internal error: cannot move the ledger to batch ${to}, because the journal does not contain that batch`,
    );
  }
  const { nextLeaf, queue, work } = reached.batch.state;
  const leaves = changedLeaves(journal.changes(by), side, (index) => ledger.bytes(index));
  ledger.revert({ leaves, nextLeaf, queue, work });
  // Compute the root now to bound memory, because the tree tracks every change until then.
  ledger.state();
}

/** A journal in memory. */
export class MemoryJournal implements Journal {
  readonly isDue = false;
  private readonly batches: { readonly known: KnownBatch; readonly changes: Uint8Array }[];

  constructor(first: KnownBatch) {
    this.batches = [{ known: first, changes: new Uint8Array() }];
  }

  get first(): KnownBatch {
    return this.entry(0).known;
  }

  get last(): KnownBatch {
    return this.entry(this.batches.length - 1).known;
  }

  at(number: bigint): KnownBatch | undefined {
    return this.batches[Number(number - this.first.batch.number)]?.known;
  }

  find(hash: string): KnownBatch | undefined {
    return this.batches.find(({ known }) => known.hash === hash)?.known;
  }

  changes(number: bigint): Uint8Array {
    return this.entry(Number(number - this.first.batch.number)).changes;
  }

  push(known: KnownBatch, changes: Uint8Array): void {
    this.batches.push({ known, changes });
  }

  pop(): void {
    this.batches.pop();
  }

  shift(): void {
    this.batches.shift();
  }

  async save(): Promise<void> {}

  private entry(index: number): { readonly known: KnownBatch; readonly changes: Uint8Array } {
    const found = this.batches[index];
    if (found === undefined) {
      throw new RangeError(
        `internal error: the journal has no batch at index ${index} (it holds ${this.batches.length} batches)`,
      );
    }
    return found;
  }
}
