import { setTimeout as delay } from "node:timers/promises";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { CHANGES_PATH, MAX_TOPICS, type Change } from "../../protocol/api/siteNetwork";
import { SocketServer } from "../../runtime/http/socketServer";
import { IndexerFeed } from "./indexerFeed";
import { SequencerFeed } from "./sequencerFeed";
import type { WebConfig } from "./webConfig";

const TICK_MS = 250;
/**
 * Number of ticks between two notifications of the indexer's changes, and between two attempts to connect to a service.
 */
const SLOW_TICKS = 4;
/**
 * Number of ticks between heartbeats. A heartbeat is an empty list, which shows a client that its connection is alive.
 */
const HEARTBEAT_TICKS = 100;
/** Time during which changes are batched, so that a burst of changes results in one message per client. */
const FLUSH_MS = 20;
/** Delay after each message from a client, which limits the rate of its messages. */
const PAUSE_MS = 100;

const topicList = z
  .array(z.string().regex(/^(indexer|0x[0-9a-f]{40}|0x[0-9a-f]{64}|table:[1-9]\d{0,9})$/))
  .max(MAX_TOPICS);

/**
 * Serves the WebSocket at `CHANGES_PATH`, which notifies web app clients of changes to the topics that they subscribe
 * to. All clients share one event stream from the indexer and one WebSocket to the sequencer.
 *
 * A change is either a hint to refetch, or a table's state as reported by the sequencer. Clients verify that state like
 * any other data from the sequencer.
 *
 * @returns A function that reports a change to some topics.
 */
export function addChangeStream(
  app: FastifyInstance,
  {
    indexer,
    sequencer,
    proxies,
    sockets: maxConnections,
  }: Pick<WebConfig, "indexer" | "sequencer" | "proxies" | "sockets">,
): (topics: readonly string[]) => void {
  const [topicsOf, pagesOf] = [new Map<number, readonly string[]>(), new Map<string, Set<number>>()];
  const forget = (page: number): void => {
    for (const topic of topicsOf.get(page) ?? []) {
      pagesOf.get(topic)?.delete(page);
      if (pagesOf.get(topic)?.size === 0) pagesOf.delete(topic);
    }
    topicsOf.delete(page);
  };
  const received = async (page: number, _client: unknown, text: string): Promise<void> => {
    const topics = topicList.parse(JSON.parse(text));
    forget(page);
    topicsOf.set(page, topics);
    for (const topic of topics) pagesOf.set(topic, (pagesOf.get(topic) ?? new Set<number>()).add(page));
    await delay(PAUSE_MS);
  };
  const settings = { path: CHANGES_PATH, maxBytes: 80 * MAX_TOPICS, proxies, maxConnections };
  const sockets = new SocketServer(app.server, settings, { received, closed: forget });
  const changed = new Map<string, Change>();
  const flush = (): void => {
    const lists = new Map<number, Change[]>();
    for (const [topic, change] of changed)
      for (const page of pagesOf.get(topic) ?? []) lists.set(page, [...(lists.get(page) ?? []), change]);
    changed.clear();
    for (const [page, list] of lists) sockets.send([page], JSON.stringify(list));
  };
  const tell = (topics: readonly string[], session?: unknown): void => {
    const wasEmpty = changed.size === 0;
    for (const topic of topics) if (pagesOf.has(topic)) changed.set(topic, session ? [topic, session] : topic);
    if (wasEmpty && changed.size > 0) setTimeout(flush, FLUSH_MS).unref();
  };

  const [events, leaves] = [new IndexerFeed(indexer, pagesOf), new SequencerFeed(sequencer, pagesOf, tell)];
  let ticks = 0;
  const timer = setInterval(() => {
    leaves.subscribe();
    if (++ticks % HEARTBEAT_TICKS === 0) sockets.send([...topicsOf.keys()], "[]");
    if (ticks % SLOW_TICKS !== 0 || topicsOf.size === 0) return;
    for (const feed of [events, leaves]) feed.connect();
    tell([...events.takeChanges(), ...leaves.unfollowedTables()]);
  }, TICK_MS).unref();
  app.addHook("preClose", async () => {
    clearInterval(timer);
    for (const part of [sockets, events, leaves]) part.close();
  });
  return tell;
}
