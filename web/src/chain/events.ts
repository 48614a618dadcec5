import type { KnownEventName } from "../../../protocol/abi/all";
import type { NamedEvent } from "../../../protocol/api/indexedEvents";
import type { IndexedChain, IndexedEvent, IndexedMessage, Page } from "../../../protocol/api/indexerApi";
import { ask } from "../../../sdk/site/server";
import { timeOf } from "./chain";
import type { Site } from "./site";
import { DAY_SECONDS } from "../ui/text";

/**
 * Maximum time by which the indexer may lag and still count as up to date. It is longer than any listed chain takes to
 * finalize a block.
 */
const MAX_LAG_SECONDS = 1_800n;

/** A list that may be incomplete. If `isComplete` is false, the page must say so to the user. */
export interface Found<Row> {
  readonly rows: readonly Row[];
  readonly isComplete: boolean;
}

/**
 * Fetches lists from the indexer whose items the page then looks up on chain. Each list is truncated to the `limit` in
 * the path, or to the API's maximum. Otherwise, a malicious indexer could make every visitor use up the site's RPC
 * quota.
 */
export async function askLists<Lists extends object>({ server }: Pick<Site, "server">, path: string): Promise<Lists> {
  const limit = Number(/[?&]limit=(\d+)/.exec(path)?.[1] ?? 100);
  const cut = ([name, value]: [string, unknown]) => [name, Array.isArray(value) ? value.slice(0, limit) : value];
  return Object.fromEntries(Object.entries(await ask<Lists>(server, path)).map(cut)) as Lists;
}

/**
 * Returns the finalized events that involve an account, newest first. The result is marked incomplete if there are more
 * than `pages` pages, or if the indexer is unavailable or behind.
 */
export function eventsOf<Name extends KnownEventName>(
  site: Site,
  account: string,
  name: Name,
  pages: number,
  limit?: number,
): Promise<Found<NamedEvent<Name>>>;
export function eventsOf(
  site: Site,
  account: string,
  name: undefined,
  pages: number,
  limit?: number,
): Promise<Found<IndexedEvent>>;
export async function eventsOf(
  site: Site,
  account: string,
  name: KnownEventName | undefined,
  pages: number,
  limit?: number,
): Promise<Found<IndexedEvent>> {
  const query = new URLSearchParams({ address: account.toLowerCase(), ...(name !== undefined && { name }) });
  if (limit !== undefined) query.set("limit", `${limit}`);
  const rows: IndexedEvent[] = [];
  for (let count = 0; count < pages; count++) {
    const page = await askLists<Page<IndexedEvent>>(site, `/api/events?${query}`).catch(() => undefined);
    if (page === undefined) break;
    rows.push(...page.rows);
    if (!page.next) return { rows, isComplete: await isCurrent(site).catch(() => false) };
    query.set("before", page.next);
  }
  return { rows, isComplete: false };
}

/** Returns true if the indexer has caught up on every chain, and false while it is reindexing or stuck. */
async function isCurrent({ server, home }: Site): Promise<boolean> {
  const [chains, now] = await Promise.all([ask<readonly IndexedChain[]>(server, "/api/chains"), timeOf(home)]);
  return chains.every(({ read }) => read !== undefined && read.time > now - MAX_LAG_SECONDS);
}

/**
 * Returns the median time in seconds from sending to delivery for a lane's latest messages. Returns undefined if none
 * that was sent in the last 24 hours has been delivered.
 */
export async function bridgeSeconds(site: Site, source: number, target: number): Promise<bigint | undefined> {
  const [{ rows }, now] = await Promise.all([
    ask<Page<IndexedMessage>>(site.server, `/api/messages?lane=${source}-${target}`),
    timeOf(site.chain(source)),
  ]);
  const times = rows
    .filter((message) => message.sent.time > now - DAY_SECONDS)
    .flatMap(({ sent, delivered }) => (delivered === undefined ? [] : [Math.max(1, delivered.time - sent.time)]));
  const median = times.sort((a, b) => a - b)[times.length >> 1];
  return median === undefined ? undefined : BigInt(median);
}
