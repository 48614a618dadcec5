import { DAY_MS } from "../../../../protocol/durations";
import type { Clock } from "../../../../runtime/ports";
import type { Priority } from "../batches/workBudget";
import { isSeat } from "./source";
import { WHOLE_CLOCK } from "./costs";
import { growingCache } from "../../../../runtime/growingCache";
import type { PostingFunds } from "./postingFunds";
import { Rations, type Need } from "./rations";
import { ON_RESERVE, rejected, type RejectedTransaction } from "../rejections";

/** Quota settings. Quotas are measured in microseconds of the L1 batch rate limit. */
export interface QuotaTerms {
  /**
   * Maximum percentage of the rate limit that one signer (`signerPercent`) or one IP address (`ipPercent`) may use
   * without its own stake.
   */
  readonly signerPercent: number;
  readonly ipPercent: number;
  /** Burst size: how many seconds' worth of a quota may be used at once. */
  readonly burstSeconds: number;
  /** Daily gas budget for posting batches. While it is exhausted, no free transactions are accepted. */
  readonly dailyGas: number;
  /** Games that the operator sponsors. */
  readonly sponsored: ReadonlySet<bigint>;
}

/**
 * A token bucket, identified by `key`, that refills at `perSecond` microseconds per second. A quota that is part of a
 * stake also draws from the bucket of the `whole` stake, so repeatedly delegating the same stake creates no extra
 * capacity.
 */
export type Quota = readonly [key: string, perSecond: number, whole?: Quota];

/** Returns the buckets that a quota uses up. */
export const bucketsOf = (quota: Quota): readonly Quota[] => (quota[2] === undefined ? [quota] : [quota, quota[2]]);

/** The share of the batch rate limit that is divided among all staked COS. */
export const STAKED_CLOCK = WHOLE_CLOCK / 2;
/**
 * The bucket for free transactions. All work draws from it, and transactions are free only while it has capacity left.
 */
const FREE: Quota = ["free", WHOLE_CLOCK / 2];
const SPONSORED_CLOCK = WHOLE_CLOCK / 4;
/** Maximum number of token buckets held in memory. The least recently used bucket is evicted first. */
const MAX_BUCKETS = 100_000;

/** Parties whose quotas a transaction may use. */
export interface Payer {
  /** The IP address that sent the transaction (see `clientIp`). */
  readonly source: string;
  /** The subject of the sender's client token or seat token, if it has one. */
  readonly client?: string | undefined;
  /** The signer's account index and key slot, or undefined for an unsigned transaction. */
  readonly signer?: string;
  /** Quotas of the signing account's owner, from the owner's stake and from quota delegations. */
  readonly own?: readonly Quota[];
  /**
   * The game that the transaction belongs to, with its quotas from the developer's stake and from quota delegations.
   */
  readonly game?: { readonly id: bigint; readonly quotas: readonly Quota[] } | undefined;
  /** The player's seat, if the transaction is a move at a table with reserved capacity. */
  readonly seat?: { readonly key: string; readonly everyMs: number } | undefined;
  readonly need?: Need | undefined;
}

/** Quotas that a transaction is charged to. */
export interface Payment {
  readonly by: "seat" | "stake" | "game" | "free" | "ration";
  /** The quotas of the transaction's signer and sender. Only these are charged if the transaction is rejected. */
  readonly personal: readonly Quota[];
  /** A quota shared with other users. It is charged only if the transaction succeeds. */
  readonly shared?: Quota;
  /** The payer whose ration is charged if the transaction succeeds. It is absent if no ration is needed. */
  readonly rationed?: Payer | undefined;
}

export const priorityOf = ({ by }: Payment): Priority => (by === "seat" || by === "free" ? by : "paid");

/** Decides which quota pays for a transaction. */
export class Quotas {
  private readonly buckets = growingCache<string, { readonly left: number; readonly at: number }>(MAX_BUCKETS);
  /**
   * The time of each seat's last reserved move. A seat that is evicted from the cache can use its reserved move again.
   */
  private readonly seats = growingCache<string, number>(MAX_BUCKETS);
  /** The time up to which posting has spent the daily gas budget. At most one day of unused budget can accumulate. */
  private postedUntil = -Infinity;
  private readonly rations: Rations;

  constructor(
    private readonly terms: QuotaTerms,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly funds: Pick<PostingFunds, "isOnReserve">,
  ) {
    this.rations = new Rations(clock);
  }

  /**
   * Selects the first source that can pay for a transaction, in this order: the seat's reservation, the owner's stake,
   * the game's stake or sponsor, the free half of the batch rate limit, and a ration. Returns undefined
   * if none can pay. While the posting account is down to its reserve, all but the first also need a ration.
   * @param micros The part of the cost that is known before execution.
   */
  take(payer: Payer, micros: number): Payment | undefined {
    const { source, client, signer, own = [], seat } = payer;
    const { signerPercent } = this.terms;
    const personal = this.ofSender(source, client);
    if (signer !== undefined) personal.push([`signer ${signer}`, (signerPercent * WHOLE_CLOCK) / 100]);
    if (seat !== undefined && this.takeSeatMove(seat)) return { by: "seat", personal };
    if (personal.some((quota) => this.owes(quota))) return undefined;
    const stake = own.find((quota) => this.has(quota));
    if (stake !== undefined) return this.funded(payer, { by: "stake", personal, shared: stake });
    const payment = personal.every((quota) => this.has(quota))
      ? this.funded(payer, this.unstaked(payer, personal))
      : undefined;
    if (payment !== undefined) for (const quota of personal) this.draw(quota, micros);
    return payment;
  }

  /**
   * Repeats the selection made by `take` immediately before execution, because earlier transactions may have exhausted
   * the selected quota.
   */
  confirm(payer: Payer, payment: Payment, micros: number): Payment | undefined {
    const { by, personal } = payment;
    if (by === "seat") return payment;
    if (by === "stake") return this.take({ ...payer, seat: undefined }, micros);
    return personal.some((quota) => this.owes(quota)) ? undefined : this.funded(payer, this.unstaked(payer, personal));
  }

  /** Returns the reason why `take` or `confirm` has found no payment. */
  rejection(): RejectedTransaction {
    return this.funds.isOnReserve() ? ON_RESERVE : rejected("RATE_LIMITED");
  }

  /** Restores a seat's reserved move. Call this when the move was not executed. */
  release({ seat }: Payer, { by }: Payment): void {
    if (by === "seat" && seat !== undefined) this.seats.delete(seat.key);
  }

  /**
   * Charges the quotas for an executed transaction. Quotas may become negative.
   * @param taken The cost that was passed to `take`.
   * @param more The additional cost of the transaction's changed leaves and its calls to game rules.
   */
  settle({ by, personal, shared, rationed }: Payment, taken: number, more: number, isApplied: boolean): void {
    const isTaken = by !== "seat" && by !== "stake";
    if (isTaken || !isApplied) for (const quota of personal) this.draw(quota, isTaken ? more : taken + more);
    if (!isApplied) return;
    if (rationed !== undefined) this.rations.draw(rationed);
    if (shared !== undefined) for (const bucket of bucketsOf(shared)) this.draw(bucket, taken + more);
    // Cap the free bucket's debt, so that paid work above half of the rate limit cannot block free play for long.
    if (!this.owes(FREE)) this.draw(FREE, taken + more);
  }

  /** Charges the gas used to post a batch to the daily gas budget. */
  posted(gas: bigint): void {
    const saved = Math.max(this.postedUntil, this.clock.monotonic() - DAY_MS);
    this.postedUntil = saved + (DAY_MS * Number(gas)) / this.terms.dailyGas;
  }

  /**
   * Returns the quotas of a sender. One client may use half of its IP address's quota, and so may all anonymous clients
   * there together. The seats at an address have a separate quota, of which each may use as much as one signer.
   */
  private ofSender(source: string, client = source): Quota[] {
    const { signerPercent, ipPercent } = this.terms;
    const [group, percent] = isSeat(client) ? ["seats", signerPercent] : ["address", ipPercent / 2];
    return [
      [`${group} ${source}`, (ipPercent * WHOLE_CLOCK) / 100],
      [`client ${client}`, (percent * WHOLE_CLOCK) / 100],
    ];
  }

  /**
   * Selects a payment from the game's stake or sponsor, falling back to the free quota and then to a
   * ration. Returns undefined if none has capacity.
   */
  private unstaked({ game, need }: Payer, personal: readonly Quota[]): Payment | undefined {
    const { sponsored } = this.terms;
    const sponsor: Quota[] =
      game !== undefined && sponsored.has(game.id) ? [[`game ${game.id}`, SPONSORED_CLOCK / sponsored.size]] : [];
    const shared = [...(game?.quotas ?? []), ...sponsor].find((quota) => this.has(quota));
    if (shared !== undefined) return { by: "game", personal, shared };
    if (this.has(FREE) && this.postedUntil <= this.clock.monotonic()) return { by: "free", personal };
    // Games go on with their reserved moves.
    return need === undefined || need === "play" ? undefined : { by: "ration", personal };
  }

  /** Adds the ration that a payment needs. Returns undefined if the payer has none. */
  private funded(payer: Payer, payment: Payment | undefined): Payment | undefined {
    if (payment === undefined || (payment.by !== "ration" && !this.funds.isOnReserve())) return payment;
    return this.rations.has(payer) ? { ...payment, rationed: payer } : undefined;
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

  /** Returns true if a quota's debt exceeds its burst capacity. */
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
