import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";

/**
 * The burst size of the rate limit, in seconds' worth of requests. A large burst is needed because the web app's world
 * view loads 25 parcels of up to 4 MiB each when it opens.
 */
const BURST_SECONDS = 60;
/** The number of transferred bytes that count as one additional request against the rate limit. */
const REQUEST_BYTES = 100_000;
const MIB = 2 ** 20;
/**
 * The memory limits for uploads in progress, in bytes:
 * - `all`: the limit for all uploads together.
 * - `large`: the lower total limit that applies when admitting a large upload or a client's additional upload. The
 *   difference is reserved for each client's first small upload.
 * - `largeFrom`: the size from which an upload counts as large.
 * - `ofClient`: the limit for one client's uploads.
 * - `min`: the minimum amount that is reserved for an upload.
 */
const UPLOADS = { all: 384 * MIB, large: 256 * MIB, largeFrom: 8 * MIB, ofClient: 80 * MIB, min: MIB } as const;

/**
 * Enforces the file server's per-client limits on requests and bytes per second, and on the memory used by uploads in
 * progress.
 */
export class Allowance {
  private readonly rate: RateLimit;
  private readonly uploads = new Set<{ readonly client: string; readonly bytes: number }>();

  constructor(requestsPerSecond: number, clock: Pick<Clock, "monotonic">) {
    this.rate = new RateLimit(requestsPerSecond, BURST_SECONDS * requestsPerSecond, clock);
  }

  allows(client: string, requests = 1): boolean {
    return this.rate.allows(client, requests);
  }

  /**
   * Charges a client's rate limit for requests, and for the bytes that are about to be sent.
   * @throws `RATE_LIMITED` if the client is over its limit, which includes still being in debt for earlier bytes.
   */
  require(client: string, requests: number, bytes = 0): void {
    if (!this.allows(client, requests)) throw rateLimited();
    this.charge(client, bytes);
  }

  charge(client: string, bytes: number): void {
    this.rate.charge(client, bytes / REQUEST_BYTES);
  }

  /**
   * Reserves memory for an upload, runs it, and then releases the reservation.
   * @throws `BUSY` if the upload would exceed a memory limit.
   */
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
