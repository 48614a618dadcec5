import type { Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { FairCounter } from "../../runtime/http/fairShare";
import { HttpError, rateLimited } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";

/**
 * The burst size of the rate limit, in seconds' worth of requests. A large burst is needed because the web app's world
 * view loads 25 parcels of up to 4 MiB each when it opens.
 */
const BURST_SECONDS = 60;
/**
 * The ceiling of an IP address, as a multiple of one client's rate limit. The two are close, because downloads from the
 * files origin carry no token, so a whole class counts as one client there.
 */
const CLIENTS_PER_ADDRESS = 2;
/** The number of transferred bytes that count as one additional request against the rate limit. */
const REQUEST_BYTES = 100_000;
const MIB = 2 ** 20;
/** The memory limits for uploads in progress, in bytes. Each upload counts as at least one mebibyte. */
const UPLOADS = { total: 384 * MIB, perAddress: 96 * MIB, perClient: 64 * MIB } as const;
/** The limits on concurrent downloads of more than one block. Each holds a block and the buffers of several sockets. */
export const LARGE_DOWNLOADS = { total: 128, perAddress: 32, perClient: 32 } as const;

/**
 * Enforces the file server's per-client limits on requests and bytes per second, and on the memory used by uploads and
 * downloads in progress.
 */
export class Allowance {
  private readonly rate: ClientRateLimit;
  private readonly uploads = new FairCounter(UPLOADS);
  private readonly downloads = new FairCounter(LARGE_DOWNLOADS);

  constructor(perSecond: number, clock: Pick<Clock, "monotonic">) {
    const burst = BURST_SECONDS * perSecond;
    this.rate = new ClientRateLimit({ perSecond, burst, clientsPerAddress: CLIENTS_PER_ADDRESS }, clock);
  }

  allows(client: Client, requests = 1): boolean {
    return this.rate.allows(client, requests);
  }

  /**
   * Charges a client's rate limit for requests, and for the bytes that are about to be read.
   * @throws `RATE_LIMITED` if the client is over its limit, which includes still being in debt for earlier bytes.
   */
  require(client: Client, requests: number, bytes = 0): void {
    if (!this.allows(client, requests)) throw rateLimited();
    this.charge(client, bytes);
  }

  charge(client: Client, bytes: number): void {
    this.rate.charge(client, bytes / REQUEST_BYTES);
  }

  /**
   * Counts a large download until the returned function is called.
   * @param interrupt Called if the download must make room for one from an address that has fewer.
   * @throws `BUSY` if too many are in progress.
   */
  startDownload(client: Client, interrupt: () => void): () => void {
    const release = this.downloads.acquire(client, interrupt);
    if (release === undefined) throw new HttpError(503, "BUSY", "Too many downloads are in progress. Try again later.");
    return release;
  }

  /**
   * Reserves memory for an upload, runs it, and then releases the reservation.
   * @param interrupt Called if the memory is needed for an upload from an address that holds less.
   * @throws `BUSY` if the upload would exceed a memory limit.
   */
  async uploading(client: Client, size: number, upload: () => Promise<void>, interrupt: () => void): Promise<void> {
    const release = this.uploads.acquire(client, interrupt, Math.max(size, MIB));
    if (release === undefined) throw new HttpError(503, "BUSY", "Too many uploads are in progress. Try again later.");
    this.charge(client, size);
    await upload().finally(release);
  }
}
