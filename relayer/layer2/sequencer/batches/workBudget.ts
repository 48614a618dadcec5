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
import { HEAVIEST_ENTRY_WORK } from "../../../../protocol/layer2/work";
import type { Engine, SealedBatch } from "../execution/engine";
import type { SettledWork } from "../sequencerPorts";
import { entriesFor } from "./batchLimits";

/**
 * A transaction's priority under layer 1's batch rate limit. `free` has no quota behind it, `paid` is covered by a
 * stake or a sponsor, and `seat` is a move for which a game table has reserved capacity.
 */
export type Priority = "free" | "paid" | "seat";

/**
 * The number of seconds by which a transaction of each priority may overdraw the batch rate limit, which makes its
 * batch wait before it can be posted.
 */
const AHEAD_SECONDS: Readonly<Record<Priority, bigint>> = { free: 0n, paid: 60n, seat: 120n };
/** The part of the rate limit on new leaves, in seconds, that free transactions must leave for higher priorities. */
const RESERVED_GROWTH_SECONDS = 60n;

/**
 * The sequencer's local model of layer 1's rate limits on execution work and new leaves. It starts from their values at
 * a finalized block, and adds all of the sequencer's later batches as if they were posted now, in blobs. This estimate
 * is conservative, and each finalized block corrects it.
 */
export class WorkBudget {
  /** The sealed batches that `settled` does not include yet, in order, each with the rate limit state after it. */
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

  /**
   * Returns true if a sealed batch would exceed layer 1's rate limits now, and must therefore wait before being posted.
   */
  isEarly(number: bigint): boolean {
    const batch = this.later.find((each) => each.number === number);
    return batch !== undefined && !isWithinRateLimit(batch.work, this.settled.now);
  }

  /**
   * Returns the number of leaves that the next transaction may create, or undefined if the batch rate limit has no
   * capacity for a transaction of this priority. The limits ensure that neither free transactions nor new leaves ever
   * make a batch wait to be posted.
   */
  allowance({ ledger, open, work }: Engine, priority: Priority): number | undefined {
    // No transaction causes more work than the heaviest entry, apart from its calls to rules.
    const counters = { work: work + BigInt(HEAVIEST_ENTRY_WORK), nextLeaf: ledger.nextLeaf };
    const load = loadOf(counters, open?.header.entries.length ?? 0, (open?.segments ?? 0) + 1);
    const { busyUntil, grownUntil } = this.after(load);
    const { now } = this.settled;
    if (busyUntil > (now + AHEAD_SECONDS[priority]) * MICROS) return undefined;
    const until = now - (priority === "free" ? RESERVED_GROWTH_SECONDS : 0n);
    return Math.max(0, Number((until * MILLIS - grownUntil) / this.terms.rates.leafMillis));
  }

  /**
   * Returns how many milliseconds a batch stays open after consuming its L1 queue entries, when more entries are
   * waiting. The delay is zero if the batch rate limit has spare capacity. Otherwise it is twice the time charged for
   * the entries, so that the L1 queue and game tables each get half of the capacity.
   */
  holdMs(engine: Engine): number {
    if (engine.open === undefined || this.allowance(engine, "free") !== undefined) return 0;
    const { batchMicros, segmentMicros, gasPerMicro } = this.terms.rates;
    const { segments, work } = engine.open;
    return Number((2n * (batchMicros + BigInt(segments + 1) * segmentMicros + work / gasPerMicro)) / MILLIS);
  }

  /**
   * Returns the number of L1 queue entries that the next batch may consume, based on the capacity that the batch rate
   * limit has now. Taking more would leave no capacity for transactions, and would let another poster with lighter
   * batches post first.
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

function loadOf(
  { work, nextLeaf }: Pick<BatchLoad, "work" | "nextLeaf">,
  entries: number,
  segments: number,
): BatchLoad {
  return { work, nextLeaf, entries, segments, blobs: Math.ceil(segments / SLOTS_PER_BLOB) };
}
