import type { Client } from "../../../runtime/http/client";
import { subscriberOf } from "../../../runtime/http/clientIp";
import { HttpError, rateLimited } from "../../../runtime/http/httpError";

/** The number of runs that may be in the queue. A full queue holds 33 MB of logs. */
const LIMITS = { perAccount: 2, perClient: 2, perAddress: 8, total: 2_000 } as const;

/** The client that has sent a run, and the player whose signature of it has been verified. */
export interface Submitter extends Pick<Client, "id" | "address"> {
  readonly owner: string;
}

interface Entry extends Omit<Submitter, "address"> {
  run(): Promise<void>;
  reject(error: HttpError): void;
}

const busy = (): HttpError =>
  new HttpError(503, "BUSY", "Too many runs are waiting to be checked. Submit this one again in a minute.");

/** A bounded queue that runs one job at a time, taking turns between IP addresses. */
export class ReplayQueue {
  /** The jobs of each IP address, in the order of their turns. The first job of the first address is running. */
  private readonly byAddress = new Map<string, Entry[]>();

  constructor(private readonly capacity: number = LIMITS.total) {}

  /**
   * Queues a job and returns its result.
   * @throws `HttpError` with RATE_LIMITED if the submitter has too many jobs, or with BUSY if a full queue rejects the
   *   job or drops it later.
   */
  async run<Result>({ id, owner, address }: Submitter, job: () => Promise<Result>): Promise<Result> {
    const subscriber = subscriberOf(address);
    const all = [...this.byAddress.values()].flat();
    const own = this.byAddress.get(subscriber) ?? [];
    if (
      own.length >= LIMITS.perAddress ||
      all.filter((entry) => entry.id === id).length >= LIMITS.perClient ||
      all.filter((entry) => entry.owner === owner).length >= LIMITS.perAccount
    ) {
      throw rateLimited();
    }
    if (all.length >= this.capacity) this.dropAbove(own.length + 1);
    return new Promise((resolve, reject) => {
      own.push({ id, owner, reject, run: () => Promise.resolve().then(job).then(resolve, reject) });
      this.byAddress.set(subscriber, own);
      if (all.length === 0) void this.drain();
    });
  }

  /** Drops the newest job of the address that has the most. Throws BUSY if no address has more than `count` jobs. */
  private dropAbove(count: number): void {
    const heaviest = [...this.byAddress.values()].reduce((max, each) => (each.length > max.length ? each : max), []);
    if (heaviest.length <= count) throw busy();
    heaviest.pop()?.reject(busy());
  }

  private async drain(): Promise<void> {
    // A map's iterator also visits the keys that are inserted later, so this loop ends when the queue is empty.
    for (const [address, entries] of this.byAddress) {
      await entries[0]?.run();
      entries.shift();
      this.byAddress.delete(address);
      if (entries.length > 0) this.byAddress.set(address, entries);
    }
  }
}
