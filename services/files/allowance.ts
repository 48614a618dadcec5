import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";

/** Seconds of a limit that may be used at once: the world's page loads 25 parcels of up to 4 MiB when it opens. */
const BURST_SECONDS = 60;
/** Bytes that count as one more request. */
const REQUEST_BYTES = 100_000;
const MIB = 2 ** 20;
/** Memory for uploads on their way. A part is left to each client's first small one, and one client takes a part. */
const UPLOADS = { all: 384 * MIB, large: 256 * MIB, largeFrom: 8 * MIB, ofClient: 80 * MIB, min: MIB } as const;

/** The limits of clients: requests and bytes a second, and the memory of their uploads. */
export class Allowance {
  private readonly rate: RateLimit;
  private readonly uploads = new Set<{ readonly client: string; readonly bytes: number }>();

  constructor(requestsPerSecond: number, clock: Pick<Clock, "monotonic">) {
    this.rate = new RateLimit(requestsPerSecond, BURST_SECONDS * requestsPerSecond, clock);
  }

  allows(client: string, requests = 1): boolean {
    return this.rate.allows(client, requests);
  }

  /** Counts requests, and the bytes that are about to be sent. Throws RATE_LIMITED, also while earlier bytes are unpaid. */
  require(client: string, requests: number, bytes = 0): void {
    if (!this.allows(client, requests)) throw rateLimited();
    this.charge(client, bytes);
  }

  charge(client: string, bytes: number): void {
    this.rate.charge(client, bytes / REQUEST_BYTES);
  }

  /** Runs an upload with its memory reserved. Throws BUSY. */
  async uploading(client: string, size: number, upload: () => Promise<void>): Promise<void> {
    const own = { client, bytes: Math.max(size, UPLOADS.min) };
    const sum = (all: readonly (typeof own)[]): number => all.reduce((total, { bytes }) => total + bytes, own.bytes);
    const all = [...this.uploads];
    const earlier = all.filter((each) => each.client === client);
    const max = size >= UPLOADS.largeFrom || earlier.length > 0 ? UPLOADS.large : UPLOADS.all;
    if (sum(all) > max || sum(earlier) > UPLOADS.ofClient)
      throw new HttpError(503, "BUSY", "Too many uploads are in progress. Try again later.");
    this.charge(client, size);
    this.uploads.add(own);
    await upload().finally(() => this.uploads.delete(own));
  }
}
