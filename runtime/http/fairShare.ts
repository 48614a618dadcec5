import type { Clock } from "../ports";
import type { Client } from "./client";
import { ClientCounter, type ClientCapacity } from "./clientLimits";
import { growingCache } from "../growingCache";

// A fixed ceiling per IP address does not protect a total, because a few addresses at their ceilings use it up. The
// limits in this file divide a total between the addresses that want it, so a newcomer always gets a share.

type Keys = Pick<Client, "id" | "address">;

/** Maximum number of keys whose usage is remembered. The least recently used key is forgotten first. */
const MAX_KEYS = 20_000;
/**
 * The fractions of the unused total that an address and a client may have in use. Without competition, they amount to a
 * quarter and a seventh of the total.
 */
const OF_UNUSED = { address: 1 / 3, client: 1 / 6 } as const;
const TOTAL = "";

/**
 * Limits how often all clients together may act. Usage fades exponentially, and an address may act while its usage is
 * at most a third of what nobody uses. With `n` addresses at their limits, each gets about `1 / (n + 3)` of the total,
 * and so does the next address.
 */
export class FairRate {
  private readonly usage = growingCache<string, { readonly used: number; readonly at: number }>(MAX_KEYS);

  /**
   * @param perSecond Sustained number of actions per second for all clients together.
   * @param burstSeconds Number of seconds' worth of actions that can be taken at once.
   */
  constructor(
    private readonly perSecond: number,
    private readonly burstSeconds: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /**
   * Counts actions, and returns true if they are allowed.
   * @param client Undefined for work that no single client causes, which only the total limits.
   */
  allows(client: Keys | undefined, count = 1): boolean {
    const now = this.clock.monotonic();
    const usedBy = (key: string): number => {
      const { used = 0, at = now } = this.usage.get(key) ?? {};
      return used * Math.exp((at - now) / (1_000 * this.burstSeconds));
    };
    const unused = this.perSecond * this.burstSeconds - usedBy(TOTAL) - count;
    const shares = Object.entries<number>(
      client ? { [`address ${client.address}`]: OF_UNUSED.address, [`client ${client.id}`]: OF_UNUSED.client } : {},
    );
    if (unused < 0 || shares.some(([key, share]) => usedBy(key) + count > share * unused)) return false;
    for (const [key] of [[TOTAL], ...shares]) this.usage.set(key, { used: usedBy(key) + count, at: now });
    return true;
  }
}

export interface FairCapacity extends ClientCapacity {
  readonly total: number;
}

interface Holding {
  readonly units: number;
  readonly release: () => void;
  readonly evict: () => void;
}

/**
 * Limits how much of a resource is held at the same time, per client, per address and in total. When the total is
 * reached, a newcomer displaces the newest holder at the address that holds the most, provided that this address holds
 * more than the newcomer's address then would.
 */
export class FairCounter {
  private readonly counter: ClientCounter;
  private readonly addresses = new Map<string, { units: number; readonly holdings: Set<Holding> }>();

  constructor(private readonly capacity: FairCapacity) {
    this.counter = new ClientCounter(capacity);
  }

  /**
   * Takes units for a client.
   * @param evict Called if another client displaces this one. It must stop using the units, which are already released.
   * @returns A function that releases the units, and does nothing if it is called again. Undefined if there is no room.
   */
  acquire(client: Keys, evict: () => void, units = 1): (() => void) | undefined {
    const uncount = this.counter.acquire(client, units);
    if (uncount === undefined) return undefined;
    const own = this.addresses.get(client.address) ?? { units: 0, holdings: new Set<Holding>() };
    const release = (): void => {
      if (!own.holdings.delete(holding)) return;
      uncount();
      own.units -= units;
      if (own.holdings.size === 0) this.addresses.delete(client.address);
    };
    const holding: Holding = { units, release, evict };
    own.units += units;
    own.holdings.add(holding);
    this.addresses.set(client.address, own);
    while (this.counter.total > this.capacity.total) {
      let largest = own;
      for (const other of this.addresses.values()) if (other.units > largest.units) largest = other;
      if (largest === own) return void release();
      const newest = [...largest.holdings].at(-1) as Holding;
      newest.release();
      newest.evict();
    }
    return release;
  }
}
