import { SLOTS_PER_BLOB } from "../../../../protocol/layer2/batches/blobs";
import {
  MICROS,
  MILLIS,
  charged,
  isWithinRateLimit,
  type BatchLoad,
  type RateLimitState,
  type RateLimitParams,
} from "../../../../protocol/layer2/batches/batchRateLimiter";
import type { Engine, SealedBatch } from "../execution/engine";
import type { SettledWork } from "../sequencerPorts";
import { entriesFor } from "./batchLimits";

/** A transaction's claim on the clocks: none, that of a stake or a sponsor, or that of a seat's reserved move. */
export type Priority = "free" | "paid" | "seat";

/** Seconds by which a transaction may run the work clock ahead. */
const AHEAD_SECONDS: Readonly<Record<Priority, bigint>> = { free: 0n, paid: 60n, seat: 120n };
/** Time of the growth clock that free transactions leave to the others. */
const RESERVED_GROWTH_SECONDS = 60n;

/**
 * The sequencer's copy of layer 1's clocks: their values at a final block, plus all later batches of its own as if they
 * were posted now, in blobs. That errs on the safe side, and each final block corrects it.
 */
export class WorkBudget {
  /** Sealed batches that `settled` does not count, in order, each with the clocks after it. */
  private readonly later: { readonly number: bigint; readonly load: BatchLoad; readonly work: RateLimitState }[] = [];

  constructor(
    private readonly terms: RateLimitParams,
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
    return batch !== undefined && !isWithinRateLimit(batch.work, this.settled.now);
  }

  /**
   * Returns the number of leaves that the next transaction may create; undefined if there is no time for any
   * transaction of this priority. Free work never makes batches wait, and leaves never do.
   */
  allowance({ ledger, open }: Engine, priority: Priority): number | undefined {
    const load = loadOf(ledger, open?.header.entries.length ?? 0, (open?.segments ?? 0) + 1);
    const { busyUntil, grownUntil } = this.after(load);
    const { now } = this.settled;
    if (busyUntil > (now + AHEAD_SECONDS[priority]) * MICROS) return undefined;
    const until = now - (priority === "free" ? RESERVED_GROWTH_SECONDS : 0n);
    return Math.max(0, Number((until * MILLIS - grownUntil) / this.terms.rates.leafMillis));
  }

  /**
   * Returns the milliseconds for which a batch that has just consumed its entries stays open while more wait: none if
   * the work clock has time, else twice what they took. So the queue and the tables each have half of a busy clock.
   */
  holdMs(engine: Engine): number {
    if (engine.open === undefined || this.allowance(engine, "free") !== undefined) return 0;
    const { batchMicros, segmentMicros, gasPerMicro } = this.terms.rates;
    const { segments, gas } = engine.open;
    return Number((2n * (batchMicros + BigInt(segments + 1) * segmentMicros + gas / gasPerMicro)) / MILLIS);
  }

  /**
   * Returns the number of entries that the next batch may consume: as many as the work clock has time for now. More
   * would leave no time for transactions, and would lose to any poster whose batches need less.
   */
  entries({ ledger }: Engine, max: number): number {
    const micros = this.settled.now * MICROS - this.after(loadOf(ledger, 0, 1)).busyUntil;
    return Math.min(max, entriesFor(micros * this.terms.rates.gasPerMicro));
  }

  private count(number: bigint, load: BatchLoad): void {
    if (number > this.settled.number) this.later.push({ number, load, work: this.after(load) });
  }

  private after(load: BatchLoad): RateLimitState {
    return charged(this.terms, this.later.at(-1)?.work ?? this.settled.work, load, this.settled.now);
  }
}

function loadOf({ gas, nextLeaf }: Pick<BatchLoad, "gas" | "nextLeaf">, entries: number, segments: number): BatchLoad {
  return { gas, nextLeaf, entries, segments, blobs: Math.ceil(segments / SLOTS_PER_BLOB) };
}
