import { SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import {
  MICROS,
  MILLIS,
  charged,
  isWithinClocks,
  type BatchLoad,
  type Work,
  type WorkTerms,
} from "../../../../protocol/layer2/batches/workClock";
import type { Engine, SealedBatch } from "../execution/engine";
import type { SettledWork } from "../sequencerPorts";
import { entriesFor } from "./batchLimits";

/** Time of both clocks that only stakers, sponsored games and the queue may use. */
const RESERVED_SECONDS = 60n;

/**
 * The sequencer's copy of layer 1's clocks: their values at a final block, plus all later batches of its own as if they
 * were posted now, in blobs. That errs on the safe side, and each final block corrects it.
 */
export class WorkBudget {
  /** Sealed batches that `settled` does not count, in order, each with the clocks after it. */
  private readonly later: { readonly number: bigint; readonly load: BatchLoad; readonly work: Work }[] = [];

  constructor(
    private readonly terms: WorkTerms,
    private settled: SettledWork,
  ) {}

  update(settled: SettledWork): void {
    this.settled = settled;
    for (const { number, load } of this.later.splice(0)) this.count(number, load);
  }

  add({ header, state, segments }: SealedBatch): void {
    this.count(header.number, loadOf(state, header.entries.length, segments.length));
  }

  /** True if a sealed batch must wait for layer 1's time. */
  isEarly(number: bigint): boolean {
    const batch = this.later.find((each) => each.number === number);
    return batch !== undefined && !isWithinClocks(batch.work, this.settled.now);
  }

  /**
   * Returns the number of leaves that the next transaction may create; undefined if there is no time for any
   * transaction. Only favoured work makes batches wait, and leaves never do.
   */
  allowance({ ledger, open }: Engine, favoured: boolean): number | undefined {
    const load = loadOf(ledger, open?.header.entries.length ?? 0, (open?.segments ?? 0) + 1);
    const { busyUntil, grownUntil } = this.after(load);
    const until = this.settled.now - (favoured ? 0n : RESERVED_SECONDS);
    if (busyUntil > (until + RESERVED_SECONDS) * MICROS) return undefined;
    return Math.max(0, Number((until * MILLIS - grownUntil) / this.terms.rates.leafMillis));
  }

  /**
   * Returns the number of entries that the next batch may consume: as many as the work clock has time for now. More
   * would leave no time for transactions, and would lose to any poster whose batches need less.
   */
  entries({ ledger }: Engine, most: number): number {
    const micros = this.settled.now * MICROS - this.after(loadOf(ledger, 0, 1)).busyUntil;
    return Math.min(most, entriesFor(micros * this.terms.rates.gasPerMicro));
  }

  private count(number: bigint, load: BatchLoad): void {
    if (number > this.settled.number) this.later.push({ number, load, work: this.after(load) });
  }

  private after(load: BatchLoad): Work {
    return charged(this.terms, this.later.at(-1)?.work ?? this.settled.work, load, this.settled.now);
  }
}

function loadOf({ gas, nextLeaf }: Pick<BatchLoad, "gas" | "nextLeaf">, entries: number, segments: number): BatchLoad {
  return { gas, nextLeaf, entries, segments, blobs: Math.ceil(segments / SLOTS_PER_BLOB) };
}
