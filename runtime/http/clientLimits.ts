import type { Clock } from "../ports";
import type { Client } from "./client";
import { RateLimit } from "./rateLimit";

// Each limit here applies per client, with a wider ceiling per IP address. A limit per address alone would be too strict
// for a school or a mobile carrier. A limit per token alone would be too weak, because one machine can buy many tokens.

type Keys = Pick<Client, "id" | "address">;

export interface ClientRates {
  /** Sustained number of actions per second for one client. */
  readonly perSecond: number;
  /** Number of actions that one client can take at once. */
  readonly burst: number;
  /** The ceiling of an IP address, as a multiple of one client's rate and burst. */
  readonly clientsPerAddress: number;
}

/** Limits how often a client may act. */
export class ClientRateLimit {
  private readonly clients: RateLimit;
  private readonly addresses: RateLimit;

  constructor({ perSecond, burst, clientsPerAddress }: ClientRates, clock: Pick<Clock, "monotonic">) {
    this.clients = new RateLimit(perSecond, burst, clock);
    this.addresses = new RateLimit(clientsPerAddress * perSecond, clientsPerAddress * burst, clock);
  }

  /**
   * Counts actions, and returns true if they are allowed. Actions beyond the client's own limit do not count against
   * its address, so one client cannot lock out its neighbors.
   */
  allows({ id, address }: Keys, count = 1): boolean {
    return this.clients.allows(id, count) && this.addresses.allows(address, count);
  }

  /** Charges extra actions after an allowed action turned out to be expensive. See `RateLimit.charge`. */
  charge({ id, address }: Keys, actions: number): void {
    this.clients.charge(id, actions);
    this.addresses.charge(address, actions);
  }
}

export interface ClientCapacity {
  readonly perClient: number;
  readonly perAddress: number;
}

/** Limits how much of a resource a client holds at the same time, such as open connections or pending requests. */
export class ClientCounter {
  private readonly clients = new Map<string, number>();
  private readonly addresses = new Map<string, number>();
  private held = 0;

  constructor(private readonly capacity: ClientCapacity) {}

  /** The number of units that all clients hold together. */
  get total(): number {
    return this.held;
  }

  /**
   * Takes units for a client.
   * @returns A function that releases the units, and does nothing if it is called again. Undefined if the client or its
   *   address would exceed its limit.
   */
  acquire({ id, address }: Keys, units = 1): (() => void) | undefined {
    if ((this.clients.get(id) ?? 0) + units > this.capacity.perClient) return undefined;
    if ((this.addresses.get(address) ?? 0) + units > this.capacity.perAddress) return undefined;
    const add = (change: number): void => {
      adjust(this.clients, id, change);
      adjust(this.addresses, address, change);
      this.held += change;
    };
    add(units);
    let isReleased = false;
    return () => {
      if (!isReleased) add(-units);
      isReleased = true;
    };
  }
}

function adjust(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
