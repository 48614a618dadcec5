import { DEADLINE_PATHS, type Deadline } from "../../protocol/api/deadlines";
import type { IndexedEvent, Page } from "../../protocol/api/indexerApi";
import type { Clock } from "../../runtime/ports";
import { ServerError, ask, type Server } from "../../sdk/site/server";
import type { Notification } from "./pushSender";
import type { PushStore } from "./pushStore";

/** The pause between two requests of a series, which keeps the requests within the indexer's rate limit. */
const PAGE_PAUSE_MS = 200;

interface DeadlineDeps {
  readonly indexer: Server;
  readonly store: Pick<PushStore, "expiredOwner" | "settleExpired">;
  readonly clock: Pick<Clock, "now" | "sleep">;
  /** Sends a notification, unless it has been sent before. */
  notify(notification: Notification): Promise<void>;
}

/**
 * Notifies the accounts that would lose money by missing a deadline of a savings account or a cover club. It keeps no
 * position in the lists, so it also finds what happened while it was down, or before an account subscribed.
 */
export class DeadlineWatcher {
  constructor(private readonly deps: DeadlineDeps) {}

  /** Reads up to `pages` pages of each list of open deadlines, newest first. */
  async scan(pages: number, signal: AbortSignal): Promise<void> {
    for (const path of Object.values(DEADLINE_PATHS)) {
      let query = "";
      for (let left = pages; left > 0; left--) {
        const page = await this.read<Page<Deadline>>(path + query);
        for (const deadline of page?.rows ?? []) await this.announce(deadline);
        if (page?.next === undefined) break;
        query = `?before=${page.next}`;
        await this.deps.clock.sleep(PAGE_PAUSE_MS, signal);
      }
    }
  }

  /** Returns true if an address is an owner of a savings account, or has joined a cover club. */
  async concerns(owner: string): Promise<boolean> {
    const saver = await this.read<Record<"accepted" | "invited", readonly string[]>>(`/savers/${owner}`);
    if (saver !== undefined && saver.accepted.length + saver.invited.length > 0) return true;
    const joined = await this.read<Page<IndexedEvent>>(`/events?address=${owner}&name=MemberJoined&limit=1`);
    return joined !== undefined && joined.rows.length > 0;
  }

  /**
   * Renews the expired subscriptions of the owners whom deadlines concern, and deletes the others. A recovery starts
   * only after months without activity, so its notification must not depend on recent games.
   */
  async renewSubscriptions(now: number, signal: AbortSignal): Promise<void> {
    const { indexer, store, clock } = this.deps;
    for (;;) {
      const owner = await store.expiredOwner(now);
      if (owner === undefined) return;
      // An indexer that is catching up may not know the owner yet.
      const isReady = await ask(indexer, "/ready").then(
        () => true,
        () => false,
      );
      await store.settleExpired(owner, now, !isReady || (await this.concerns(owner)));
      await clock.sleep(PAGE_PAUSE_MS, signal);
    }
  }

  private async announce({ id, kind, subject, accounts, endsAt }: Deadline): Promise<void> {
    const seconds = endsAt - Math.floor(this.deps.clock.now() / 1_000);
    // An indexer that is catching up lists deadlines of the past.
    if (seconds <= 0) return;
    const sending = accounts.map((owner) => {
      const occasion = `${kind} ${id} ${owner}`;
      return this.deps.notify({ occasion, owner, message: { kind, id: subject }, seconds, isDeadline: true });
    });
    await Promise.all(sending);
  }

  /** Asks the indexer. Returns undefined if the network lacks the route's application. */
  private async read<Value>(path: string): Promise<Value | undefined> {
    try {
      return await ask<Value>(this.deps.indexer, `/api${path}`);
    } catch (error) {
      if (error instanceof ServerError && error.code === "APP_NOT_DEPLOYED") return undefined;
      throw error;
    }
  }
}
