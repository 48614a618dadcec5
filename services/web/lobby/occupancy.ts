import type { Clock } from "../../../runtime/ports";

/** Time for which a socket may stay connected without a matchmaking ticket, unless its player has got a table. */
const IDLE_MS = 15_000;
/** The part of the connection limit above which players who already have a table make room for new ones. */
const CROWDED = 0.9;

/** Closes the lobby's connections that matchmaking no longer needs. Their clients reconnect to the change stream. */
export class Occupancy {
  /** The connections whose players have got a table, oldest first. */
  private readonly seated = new Set<number>();
  /** The time at which each other connection last had a ticket. */
  private readonly neededAt = new Map<number, number>();

  constructor(
    private readonly maxConnections: number,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly drop: (connection: number) => void,
  ) {}

  opened(connection: number): void {
    this.seeks(connection);
    const [oldest] = this.seated;
    if (oldest === undefined || this.neededAt.size + this.seated.size <= CROWDED * this.maxConnections) return;
    this.seated.delete(oldest);
    this.drop(oldest);
  }

  /** Records that a connection is used for matchmaking. */
  seeks(connection: number): void {
    this.seated.delete(connection);
    this.neededAt.set(connection, this.clock.monotonic());
  }

  /** Records that a connection's player has got a table. Returns false if the connection has closed meanwhile. */
  begun(connection: number): boolean {
    const isOpen = this.neededAt.delete(connection);
    if (isOpen) this.seated.add(connection);
    return isOpen;
  }

  closed(connection: number): void {
    this.seated.delete(connection);
    this.neededAt.delete(connection);
  }

  dropIdle(hasTicket: (connection: number) => boolean): void {
    for (const [connection, at] of this.neededAt) {
      if (hasTicket(connection)) this.seeks(connection);
      else if (this.clock.monotonic() > at + IDLE_MS) this.drop(connection);
    }
  }
}
