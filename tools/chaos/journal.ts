import { appendFileSync } from "node:fs";
import type { Receipt } from "../../sdk/layer2/sequencerApi";

/** A transaction on layer 2 that the sequencer has acknowledged. */
export interface Acknowledged {
  readonly hash: string;
  readonly kind: string;
  /** Leaves created by it. */
  readonly leaves: readonly number[];
}

/** File with all receipts that players received, to check that the sequencer keeps its promises. */
export class Journal {
  readonly acknowledged: Acknowledged[] = [];

  constructor(private readonly path: string) {}

  note(kind: string, { hash, leaves }: Pick<Receipt, "hash" | "leaves">): void {
    const line = { at: new Date().toISOString(), hash, kind, leaves };
    appendFileSync(this.path, `${JSON.stringify(line)}\n`);
    this.acknowledged.push({ hash, kind, leaves });
  }
}
