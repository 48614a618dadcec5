import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { changedLeaves } from "./leafChanges";
import type { KnownBatch } from "./knownBatch";

/** Consecutive batches from the last final one on, each with the changes that lead to its state. */
export interface Journal {
  /** The last final batch, or the one that the replica started from. */
  readonly first: KnownBatch;
  readonly last: KnownBatch;
  /** True if `save` is due. */
  readonly isDue: boolean;
  /** Returns the batch with this number. */
  at(number: bigint): KnownBatch | undefined;
  find(hash: string): KnownBatch | undefined;
  /** Returns the changes of a batch after the first. */
  changes(number: bigint): Uint8Array;
  push(batch: KnownBatch, changes: Uint8Array): void;
  /** Removes the last batch. */
  pop(): void;
  /** Removes the first batch. */
  shift(): void;
  /** Makes the journal durable, together with the ledgers of the same storage. Nothing may change until it resolves. */
  save(): Promise<void>;
}

/** Takes a batch back on the ledger of its state. */
export function undoBatch(journal: Journal, number: bigint, ledger: Ledger): void {
  moveTo(ledger, journal, { to: number - 1n, by: number, side: "before" });
}

/** Repeats a batch on the ledger of its parent's state. */
export function redoBatch(journal: Journal, number: bigint, ledger: Ledger): void {
  moveTo(ledger, journal, { to: number, by: number, side: "after" });
}

function moveTo(
  ledger: Ledger,
  journal: Journal,
  { to, by, side }: { readonly to: bigint; readonly by: bigint; readonly side: "before" | "after" },
): void {
  const reached = journal.at(to);
  if (reached === undefined) throw new RangeError(`the journal has no batch ${to}`);
  const { nextLeaf, queue, gas } = reached.batch.state;
  const leaves = changedLeaves(journal.changes(by), side, (index) => ledger.bytes(index));
  ledger.revert({ leaves, nextLeaf, queue, gas });
  // Now, as the tree remembers every change until its next root.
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
    if (found === undefined) throw new RangeError("the journal has no such batch");
    return found;
  }
}
