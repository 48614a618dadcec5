import { appendFileSync } from "node:fs";
import type { Receipt } from "../../sdk/layer2/sequencerApi";

/**
 * Appends every receipt that players get to a file, so that the audit can check that the sequencer honors its receipts.
 */
export class Journal {
  /** Hashes of the transactions for which the sequencer issued a receipt. */
  readonly acknowledged: string[] = [];

  constructor(private readonly path: string) {}

  note(kind: string, { hash, leaves }: Pick<Receipt, "hash" | "leaves">): void {
    const line = { at: new Date().toISOString(), hash, kind, leaves };
    appendFileSync(this.path, `${JSON.stringify(line)}\n`);
    this.acknowledged.push(hash);
  }
}
