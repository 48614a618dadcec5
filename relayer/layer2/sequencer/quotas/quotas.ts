import { LRUCache } from "lru-cache";
import type { Clock } from "../../../../runtime/ports";
import type { Priority } from "../batches/workBudget";
import { WHOLE_CLOCK } from "./costs";

/** Limits in time of layer 1's work clock. */
export interface QuotaTerms {
  /** Most that one signer and one network address may use without a stake of their own. */
  readonly signerPercent: number;
  readonly ipPercent: number;
  /** Seconds of a quota that may be used at once. */
  readonly burstSeconds: number;
  /** Gas that posting may use in a day before nothing is free any more. */
  readonly dailyGas: number;
  /** Games that the operator sponsors. */
  readonly sponsored: ReadonlySet<bigint>;
}

/**
 * A token bucket by its key, with the microseconds that it gains in a second. A part of a stake also uses up the `whole`
 * stake, so that lending it again and again gains nothing.
 */
export type Quota = readonly [key: string, perSecond: number, whole?: Quota];

/** Returns the buckets that a quota uses up. */
export const bucketsOf = (quota: Quota): readonly Quota[] => (quota[2] === undefined ? [quota] : [quota, quota[2]]);

/** Part of the clock that is divided among all staked COS. */
export const STAKED_CLOCK = WHOLE_CLOCK / 2;
/** Counts all work; transactions are free while it has some left. */
const FREE: Quota = ["free", WHOLE_CLOCK / 2];
const SPONSORED_CLOCK = WHOLE_CLOCK / 4;
/** Most quotas in use that are in memory; the least recently used one is dropped first. */
const MAX_BUCKETS = 100_000;
const DAY_MS = 86_400_000;

/** Parties whose quotas a transaction may use. */
export interface Payer {
  /** Network address that sent it (`clientIp`). */
  readonly source: string;
  /** Account and slot; undefined for a transaction that nobody signs. */
  readonly signer?: string;
  /** Quotas of the signer's owner, by its stake and by loans. */
  readonly own?: readonly Quota[];
  /** The game that it belongs to, with the quotas of its developer's stake and of loans. */
  readonly game?: { readonly id: bigint; readonly quotas: readonly Quota[] } | undefined;
  /** The seat of a move at a table with a reservation. */
  readonly seat?: { readonly key: string; readonly everyMs: number } | undefined;
}

/** Quotas that a transaction is charged to. */
export interface Payment {
  readonly by: "seat" | "stake" | "game" | "free";
  /** Quotas of its signer and its network address: the only ones that pay if it is refused. */
  readonly personal: readonly Quota[];
  /** Quota that others use too: it pays only if the transaction applies. */
  readonly shared?: Quota;
}

export const priorityOf = ({ by }: Payment): Priority => (by === "seat" || by === "free" ? by : "paid");

/** Decides who pays for a transaction. Source: CPS paper (resources by stake). */
export class Quotas {
  private readonly buckets = new LRUCache<string, { readonly left: number; readonly at: number }>({ max: MAX_BUCKETS });
  /** Time of each seat's last reserved move. A seat that is dropped has its move again. */
  private readonly seats = new LRUCache<string, number>({ max: MAX_BUCKETS });
  /** Time until which posting has used the daily budget; a day of it can be saved. */
  private postedUntil = -Infinity;

  constructor(
    private readonly terms: QuotaTerms,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /**
   * Returns the first that can pay: the seat's reservation, the owner's stake, the game's stake or sponsor, or the free
   * half of the clock. Undefined if none can.
   * @param micros Cost that is known before the execution.
   */
  take({ source, signer, own = [], game, seat }: Payer, micros: number): Payment | undefined {
    const { signerPercent, ipPercent } = this.terms;
    const personal: Quota[] = [[`address ${source}`, (ipPercent * WHOLE_CLOCK) / 100]];
    if (signer !== undefined) personal.push([`signer ${signer}`, (signerPercent * WHOLE_CLOCK) / 100]);
    if (seat !== undefined && this.takeSeatMove(seat)) return { by: "seat", personal };
    if (personal.some((quota) => this.owes(quota))) return undefined;
    const stake = own.find((quota) => this.has(quota));
    if (stake !== undefined) return { by: "stake", personal, shared: stake };
    const payment = personal.every((quota) => this.has(quota)) ? this.unstaked(game, personal) : undefined;
    if (payment !== undefined) for (const quota of personal) this.draw(quota, micros);
    return payment;
  }

  /** Like `take`, right before the execution: earlier transactions may have used up the quota that was to pay. */
  confirm(payer: Payer, payment: Payment, micros: number): Payment | undefined {
    const { by, personal } = payment;
    if (by === "seat") return payment;
    if (by === "stake") return this.take({ ...payer, seat: undefined }, micros);
    return personal.some((quota) => this.owes(quota)) ? undefined : this.unstaked(payer.game, personal);
  }

  /** Gives a seat its reserved move back, if that was not executed. */
  release({ seat }: Payer, { by }: Payment): void {
    if (by === "seat" && seat !== undefined) this.seats.delete(seat.key);
  }

  /**
   * Charges an executed transaction; quotas may fall below zero.
   * @param taken The cost that `take` was given. @param more The cost of its calls to rules.
   */
  settle({ by, personal, shared }: Payment, taken: number, more: number, isApplied: boolean): void {
    const isTaken = by === "game" || by === "free";
    if (isTaken || !isApplied) for (const quota of personal) this.draw(quota, isTaken ? more : taken + more);
    if (!isApplied) return;
    if (shared !== undefined) for (const bucket of bucketsOf(shared)) this.draw(bucket, taken + more);
    // Paid work beyond half of the clock must not keep play from being free for long afterwards.
    if (!this.owes(FREE)) this.draw(FREE, taken + more);
  }

  /** Counts the gas of a posted batch. */
  posted(gas: bigint): void {
    const saved = Math.max(this.postedUntil, this.clock.monotonic() - DAY_MS);
    this.postedUntil = saved + (DAY_MS * Number(gas)) / this.terms.dailyGas;
  }

  /** The payment by a game's stake or sponsor, or else by nobody. */
  private unstaked(game: Payer["game"], personal: readonly Quota[]): Payment | undefined {
    const { sponsored } = this.terms;
    const sponsor: Quota[] =
      game !== undefined && sponsored.has(game.id) ? [[`game ${game.id}`, SPONSORED_CLOCK / sponsored.size]] : [];
    const shared = [...(game?.quotas ?? []), ...sponsor].find((quota) => this.has(quota));
    if (shared !== undefined) return { by: "game", personal, shared };
    return this.has(FREE) && this.postedUntil <= this.clock.monotonic() ? { by: "free", personal } : undefined;
  }

  private takeSeatMove({ key, everyMs }: NonNullable<Payer["seat"]>): boolean {
    const now = this.clock.monotonic();
    if (now < (this.seats.get(key) ?? -Infinity) + everyMs) return false;
    this.seats.set(key, now);
    return true;
  }

  private has(quota: Quota): boolean {
    return bucketsOf(quota).every((bucket) => this.left(bucket) > 0);
  }

  /** True if a quota owes more than it may save up. */
  private owes(quota: Quota): boolean {
    return this.left(quota) < -quota[1] * this.terms.burstSeconds;
  }

  private left([key, perSecond]: Quota): number {
    const max = perSecond * this.terms.burstSeconds;
    const known = this.buckets.get(key);
    return known === undefined
      ? max
      : Math.min(max, known.left + ((this.clock.monotonic() - known.at) * perSecond) / 1_000);
  }

  private draw(quota: Quota, micros: number): void {
    if (micros !== 0) this.buckets.set(quota[0], { left: this.left(quota) - micros, at: this.clock.monotonic() });
  }
}
