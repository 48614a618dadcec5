import { LRUCache } from "lru-cache";
import { METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import type { TransactionKind } from "../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../runtime/ports";
import { WORK_RATES } from "../../../../protocol/layer2/batches/workClock";

/** Time in which a node executes a full segment, without calls to rules. */
const SEGMENT_MICROSECONDS = Number(WORK_RATES.segmentMicros);
/** Gas of rules that a node executes in that unit. */
const GAS_PER_MICROSECOND = Number(WORK_RATES.gasPerMicro);
const TRANSFER_MICROSECONDS = (SEGMENT_MICROSECONDS * METER.Transfer) / SEGMENT_METER;

/** Cost of a transaction in transfers, by its share of a segment. Its calls to rules cost extra (`unitsOfGas`). */
export const unitsOf = (kind: TransactionKind): number => METER[kind] / METER.Transfer;

/** Cost of calls to rules in transfers, by the time that their gas takes the executing thread. */
export const unitsOfGas = (gas: bigint): number => Number(gas) / GAS_PER_MICROSECOND / TRANSFER_MICROSECONDS;

/** Quotas in transfers per second; a game's move counts as several, by the game's `callGas`. */
export interface QuotaTerms {
  /** Free quota of a network address, and of the accounts that one deposit led to. */
  readonly free: number;
  /** Quota of an owner per whole staked COS. */
  readonly perStakedCos: number;
  /** Highest quota of an owner, whatever the stake. */
  readonly most: number;
  /** Seconds of quota that may be used at once. */
  readonly burstSeconds: number;
  /** Quota that a game's sponsor pays for, shared by all its players, by game id. */
  readonly sponsored: ReadonlyMap<bigint, number>;
}

/** Most quotas in use that are in memory; the least recently used one is dropped first. */
const MAX_BUCKETS = 100_000;
const COS = 10n ** 18n;

interface Bucket {
  left: number;
  at: number;
}

/** Parties whose quotas a transaction may use. */
export interface Payer {
  /** Network address that sent it (`clientAddress`). */
  readonly source: string;
  /** Undefined for a transaction that nobody signs: only the network address pays for it. */
  readonly signer:
    | {
        readonly owner: string;
        /** Wei of COS. */
        readonly stake: bigint;
        /** Name of the deposit that led to the account (`AccountOrigins`). */
        readonly origin: string;
        /** Game that the transaction belongs to. */
        readonly gameId: bigint | undefined;
      }
    | undefined;
}

/** A quota by its key, with its transfers per second. */
type Quota = readonly [key: string, perSecond: number];

/** Quotas that a transaction is charged to. */
export interface Payment {
  readonly by: "sponsor" | "stake" | "free";
  readonly quotas: readonly Quota[];
}

/** Rate limits of submissions: by stake, by a game's sponsor, or free by network address and deposit. */
export class Quotas {
  private readonly buckets = new LRUCache<string, Bucket>({ max: MAX_BUCKETS });

  constructor(
    private readonly terms: QuotaTerms,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /**
   * Takes `units` from the first that has enough: the game's sponsor, the owner's stake, or the free quotas, of which
   * all must have enough. Returns undefined if none has.
   */
  take(payer: Payer, units: number): Payment | undefined {
    return this.paymentsFor(payer).find(({ quotas }) => {
      if (!quotas.every((quota) => this.left(quota, units) >= units)) return false;
      for (const quota of quotas) this.draw(quota, units);
      return true;
    });
  }

  /** Charges what a transaction has cost beyond the units that were taken: its quotas may fall below zero. */
  charge({ quotas }: Payment, units: number): void {
    for (const quota of quotas) this.draw(quota, units);
  }

  /** True if a quota owes more than it may save up: what still waits at its expense must not be executed. */
  isOverdrawn({ quotas }: Payment): boolean {
    return quotas.some((quota) => this.left(quota, 0) < -quota[1] * this.terms.burstSeconds);
  }

  private paymentsFor({ source, signer }: Payer): readonly Payment[] {
    const { terms } = this;
    const client: Quota = [`client:${source}`, terms.free];
    if (signer === undefined) return [{ by: "free", quotas: [client] }];
    const { owner, stake, origin, gameId } = signer;
    const sponsored = gameId === undefined ? undefined : terms.sponsored.get(gameId);
    const staked = Math.min(terms.most, Number(stake / COS) * terms.perStakedCos);
    return [
      { by: "sponsor", quotas: [[`game:${gameId}`, sponsored ?? 0]] },
      { by: "stake", quotas: [[`owner:${owner}`, staked]] },
      { by: "free", quotas: [client, [`origin:${origin}`, terms.free]] },
    ];
  }

  /** Units that a quota has now. Any non-zero one admits a single transaction of `units`, once nothing is owed. */
  private left([key, perSecond]: Quota, units: number): number {
    if (perSecond === 0) return -Infinity;
    const most = Math.max(perSecond * this.terms.burstSeconds, units);
    const known = this.buckets.get(key);
    if (known === undefined) return most;
    return Math.min(most, known.left + ((this.clock.monotonic() - known.at) * perSecond) / 1_000);
  }

  private draw(quota: Quota, units: number): void {
    const [key] = quota;
    const left = this.left(quota, units) - units;
    this.buckets.set(key, { left, at: this.clock.monotonic() });
  }
}
