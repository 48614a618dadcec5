import { appendFileSync } from "node:fs";
import type { Receipt } from "../../sdk/layer2/sequencerApi";

/** File with all receipts that players received, to check that the sequencer keeps its promises. */
export class Journal {
  /** Hashes of the transactions. */
  readonly acknowledged: string[] = [];

  constructor(private readonly path: string) {}

  note(kind: string, { hash, leaves }: Pick<Receipt, "hash" | "leaves">): void {
    const line = { at: new Date().toISOString(), hash, kind, leaves };
    appendFileSync(this.path, `${JSON.stringify(line)}\n`);
    this.acknowledged.push(hash);
  }
}
