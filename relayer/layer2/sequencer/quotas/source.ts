import { SEAT_SUBJECT } from "../../../../protocol/api/tokens";
import type { Client } from "../../../../runtime/http/client";
import { ClientRateLimit, type ClientRates } from "../../../../runtime/http/clientLimits";
import { RateLimit } from "../../../../runtime/http/rateLimit";
import type { Clock } from "../../../../runtime/ports";

/** The sender of a request to the sequencer. In the seat lane, `id` is the subject of the seat token. */
export type Source = Pick<Client, "id" | "address">;

/** Returns true if the `id` of a source belongs to the seat lane. */
export const isSeat = (id: string): boolean => id.startsWith(SEAT_SUBJECT);

/**
 * Limits how often a source may cause some work. A client counts against the ceiling of its IP address. A seat does
 * not, so that its neighbors cannot lock it out.
 */
export class SourceLimit {
  private readonly clients: ClientRateLimit;
  private readonly seats: RateLimit;
  private readonly totals: RateLimit | undefined;

  /** @param total A limit on all clients together. All seats together have a second one of the same size. */
  constructor(rates: ClientRates, clock: Pick<Clock, "monotonic">, total?: Omit<ClientRates, "clientsPerAddress">) {
    this.clients = new ClientRateLimit(rates, clock);
    this.seats = new RateLimit(rates.perSecond, rates.burst, clock);
    this.totals = total && new RateLimit(total.perSecond, total.burst, clock);
  }

  /** Counts one action, and returns true if it is allowed. */
  allows(source: Source): boolean {
    const isSeated = isSeat(source.id);
    const isWithinOwn = isSeated ? this.seats.allows(source.id) : this.clients.allows(source);
    return isWithinOwn && (this.totals?.allows(isSeated ? "seats" : "clients") ?? true);
  }
}
