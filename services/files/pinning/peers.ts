import { buffer } from "node:stream/consumers";
import { LRUCache } from "lru-cache";
import { within } from "../../../runtime/async/abort";
import { streamingFetcherOf } from "../../../runtime/http/fetchFor";
import { HttpError } from "../../../runtime/http/httpError";
import { serverRequest } from "../../../runtime/http/httpRequest";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { backoffMs } from "../../../sdk/backoff";
import { fetchBlock, fetchFile, requestContent } from "../../../sdk/files/fetchFile";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import type { FileStore } from "../store/fileStore";
import type { Space } from "./space";
import { keyOf, type Want } from "./want";

/** Initial and maximum delay before a file is retried. The delay doubles with each failure. */
const BACKOFF = { firstMs: 5_000, maxMs: 3_600_000 } as const;
/**
 * Time for which a peer's report that it has a file is cached. `page` applies to availability lookups from the web app,
 * and `own` to the replication of the server owner's files.
 */
const BELIEVED_MS = { page: 5_000, own: 6 * 3_600_000 } as const;

/** Transfers files to and from the configured file servers. */
export const peerFetch = streamingFetcherOf(serverRequest);

export interface PeerSettings {
  readonly peers: readonly string[];
  /** Timeout for fetching one block from a peer. */
  readonly blockMs: number;
}

interface Attempt {
  readonly failures: number;
  readonly dueAt: number;
}

/**
 * Replicates files between this server and its peers, which are the other file servers in the configuration. It
 * downloads missing files, and uploads the server owner's files to peers that lack them.
 */
export class Peers {
  /** Order in which peers are tried. The peer that supplied the most recent file comes first. */
  private order: readonly string[];
  private attempts = new Map<string, Attempt>();
  private readonly served = new LRUCache<string, readonly string[]>({
    max: 1_000,
    ttl: BELIEVED_MS.page,
    fetchMethod: async (cid, _stale, { signal }) => {
      const { peers } = this.settings;
      const statuses = await Promise.all(peers.map((peer) => this.statusOf(peer, cid, signal).catch(() => 0)));
      return peers.filter((_, at) => statuses[at] === 200);
    },
  });

  constructor(
    private readonly settings: PeerSettings,
    private readonly space: Space,
    private readonly store: FileStore,
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly log: Pick<Log, "info">,
  ) {
    this.order = settings.peers;
  }

  /** Returns the peers that report that they serve a file. */
  serving(cid: string): Promise<readonly string[]> {
    return this.served.forceFetch(cid);
  }

  /**
   * Runs one replication round, which attempts every transfer that is due. Returns the number of files that are still
   * missing and the time until the next attempt.
   */
  async exchange(signal: AbortSignal): Promise<{ readonly missing: number; readonly waitMs: number }> {
    const began = this.clock.monotonic();
    const before = this.attempts;
    const attempts = new Map<string, Attempt>();
    /** Runs a step, unless it already ran in this round or its retry delay has not elapsed. */
    const attempt = async (key: string, step: () => Promise<boolean>): Promise<boolean> => {
      signal.throwIfAborted();
      if (attempts.has(key)) return false;
      const { failures, dueAt } = before.get(key) ?? { failures: 0, dueAt: began };
      attempts.set(key, { failures, dueAt });
      if (dueAt > began) return false;
      const isDone = await step();
      const pause = isDone ? BELIEVED_MS.own : backoffMs(failures, BACKOFF);
      attempts.set(key, { failures: isDone ? 0 : failures + 1, dueAt: this.clock.monotonic() + pause });
      return isDone;
    };
    // A peer that times out is skipped for the rest of the round.
    const unavailable = new Set<string>();
    // Repeat, because a downloaded scene references more files.
    for (let hasNew = true; hasNew;) {
      hasNew = false;
      for (const want of (await this.space.plan()).missing()) {
        const isCopied = await attempt(keyOf(want), () => this.copy(want, unavailable, signal));
        hasNew ||= isCopied;
      }
    }
    const plan = await this.space.plan();
    const missing = new Set(plan.missing().map(keyOf));
    // Clear the delay, so that a copied file is fetched again immediately if it goes missing.
    for (const key of attempts.keys()) if (!missing.has(key)) attempts.delete(key);
    for (const want of plan.own()) {
      for (const peer of this.order) {
        await attempt(`${want.cid} ${peer}`, () => this.offer(want, peer, unavailable, signal));
      }
    }
    this.attempts = attempts;
    const next = [...attempts.values()].reduce((first, { dueAt }) => Math.min(first, dueAt), began + BACKOFF.maxMs);
    return { missing: missing.size, waitMs: Math.max(0, next - this.clock.monotonic()) };
  }

  private async copy(want: Want, unavailable: Set<string>, signal: AbortSignal): Promise<boolean> {
    const rejected = (error: unknown): false => {
      if (error instanceof HttpError) return false;
      throw error;
    };
    if ((await this.space.requireRoom(want, want.size).catch(rejected)) === false) return false;
    for (const peer of this.order) {
      const servers = { origins: [peer], signal, blockMs: this.settings.blockMs, fetcher: peerFetch };
      const bytes = await this.ask(peer, unavailable, () =>
        want.isLimit ? fetchBlock(servers, want.cid, want.size) : fetchFile(servers, want),
      );
      if (bytes === undefined) continue;
      this.order = [peer, ...this.order.filter((other) => other !== peer)];
      return (await this.space.pin(want, bytes).catch(rejected)) !== false;
    }
    return false;
  }

  private async offer(
    { cid, namedBy }: Want,
    peer: string,
    unavailable: Set<string>,
    signal: AbortSignal,
  ): Promise<boolean> {
    const status = await this.ask(peer, unavailable, () => this.statusOf(peer, cid, signal));
    if (status !== 404) return status === 200;
    const upload = async (): Promise<true> => {
      const file = await buffer(this.store.read((await this.store.leavesOf(cid)) ?? []));
      const options = { signal, pausesMs: [], server: { isAnonymous: true }, fetcher: peerFetch };
      await uploadFiles(peer, [file], namedBy, options).catch((error: unknown): never => {
        this.log.info({ error, peer, cid }, "failed to upload owner's file to peer");
        throw error;
      });
      return true;
    };
    return (await this.ask(peer, unavailable, upload)) ?? false;
  }

  /**
   * Sends a request to a peer. Resolves to undefined if the request fails or the peer already timed out in this round.
   */
  private async ask<Value>(
    peer: string,
    unavailable: Set<string>,
    request: () => Promise<Value>,
  ): Promise<Value | undefined> {
    if (unavailable.has(peer)) return undefined;
    const began = performance.now();
    return request().catch(() => {
      // Timers may fire a little early.
      if (performance.now() - began >= 0.9 * this.settings.blockMs) unavailable.add(peer);
      return undefined;
    });
  }

  private statusOf(peer: string, cid: string, signal: AbortSignal): Promise<number> {
    const head = (origin: string): Promise<number> =>
      within(this.settings.blockMs, signal, async (limited) => {
        const { status, body } = await serverRequest(new URL(`${origin}/files/${cid}`), limited, { method: "HEAD" });
        body.resume();
        return status;
      });
    return requestContent(peer, head, { blockMs: this.settings.blockMs, fetcher: peerFetch });
  }
}
