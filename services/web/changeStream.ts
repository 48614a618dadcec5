import { setTimeout as delay } from "node:timers/promises";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { CHANGES_PATH, MAX_TOPICS, type Change } from "../../protocol/api/siteNetwork";
import { Throttle } from "../../runtime/async/throttle";
import { SocketServer } from "../../runtime/http/socketServer";
import { IndexerFeed } from "./indexerFeed";
import { SequencerFeed } from "./sequencerFeed";
import type { WebConfig } from "./webConfig";

const TICK_MS = 250;
/** Number of ticks between two attempts to connect to a service. */
const SLOW_TICKS = 4;
/** The time between heartbeats. A heartbeat is an empty list, which shows a client that its connection is alive. */
const HEARTBEAT_MS = 25_000;
/**
 * The minimum time between two notifications of one topic, by the service that reports the change. A change to a quiet
 * topic is sent at once. The indexer's interval is longer, because its notifications make clients query its database.
 */
const INTERVAL_MS = { sequencer: 20, indexer: 1_000 };
/** Delay after each list of topics from a client, which limits the rate of its messages. */
const PAUSE_MS = 100;
/** The maximum size of a list of topics, in bytes. */
export const MAX_TOPICS_BYTES = 80 * MAX_TOPICS;

const topicList = z
  .array(
    z.string().regex(/^(indexer|0x[0-9a-f]{40}|0x[0-9a-f]{64}|table:[1-9]\d{0,9}|result:\d{1,10}-[0-9a-z]{1,13})$/),
  )
  .max(MAX_TOPICS);

interface Page {
  readonly send: (text: string) => void;
  topics: readonly string[];
  /** True if the page has been sent no change since the last heartbeat was due. */
  isQuiet: boolean;
  /** Each page has its own timer, because sending thousands of heartbeats in one turn would delay every change. */
  readonly heartbeat: NodeJS.Timeout;
}

function sendHeartbeat(page: Page): void {
  if (page.isQuiet) page.send("[]");
  page.isQuiet = true;
}

/** The subscriptions of one `SocketServer`'s connections. */
export interface Subscriptions {
  /** Starts a connection's heartbeats, which it needs even if it never subscribes to anything. */
  opened(connection: number): void;
  /** Replaces a connection's topics. Rejects if the message is not a valid list. */
  received(connection: number, message: unknown): Promise<void>;
  closed(connection: number): void;
}

/**
 * Notifies clients of changes to the topics that they subscribe to. All clients share one event stream from the indexer
 * and the same WebSockets to the sequencer.
 *
 * A change is either a hint to refetch, a table's state as reported by the sequencer, or a result as reported by the
 * indexer. Clients treat that data as if they had requested it.
 */
export class ChangeStream {
  private readonly pages = new Set<Page>();
  private readonly pagesOf = new Map<string, Set<Page>>();
  /** The changes from this turn of the event loop. They share one message per client. */
  private readonly changed = new Map<string, Change>();
  private readonly throttles = {
    sequencer: new Throttle<Change>(INTERVAL_MS.sequencer, (topic, change) => this.send(topic, change)),
    indexer: new Throttle<Change>(INTERVAL_MS.indexer, (topic, change) => this.send(topic, change)),
  };
  private readonly events: IndexerFeed;
  private readonly leaves: SequencerFeed;
  private readonly timer = setInterval(() => this.tick(), TICK_MS).unref();
  private ticks = 0;

  constructor({ indexer, sequencer }: Pick<WebConfig, "indexer" | "sequencer">) {
    this.events = new IndexerFeed(indexer, this.pagesOf, (topic, state) =>
      this.throttles.indexer.pass(topic, state === undefined ? topic : [topic, state]),
    );
    this.leaves = new SequencerFeed(sequencer, this.pagesOf, this.notify);
  }

  /** Reports a change to some topics. */
  readonly notify = (topics: readonly string[], session?: unknown): void => {
    for (const topic of topics) {
      if (this.pagesOf.has(topic)) this.throttles.sequencer.pass(topic, session ? [topic, session] : topic);
    }
  };

  /** Returns the handler for the subscriptions on a socket server, given the function that sends on it. */
  subscriptions(send: (connection: number, text: string) => void): Subscriptions {
    const pages = new Map<number, Page>();
    return {
      opened: (connection) => {
        const heartbeat = setInterval(() => sendHeartbeat(page), HEARTBEAT_MS).unref();
        const page: Page = { send: (text) => send(connection, text), topics: [], isQuiet: true, heartbeat };
        pages.set(connection, page);
        this.pages.add(page);
      },
      received: async (connection, message) => {
        this.subscribe(pages.get(connection) as Page, topicList.parse(message));
        await delay(PAUSE_MS);
      },
      closed: (connection) => {
        const page = pages.get(connection);
        if (page === undefined) return;
        clearInterval(page.heartbeat);
        this.subscribe(page, []);
        this.pages.delete(page);
        pages.delete(connection);
      },
    };
  }

  close(): void {
    clearInterval(this.timer);
    for (const part of [this.events, this.leaves, ...Object.values(this.throttles)]) part.close();
  }

  private subscribe(page: Page, topics: readonly string[]): void {
    const { pagesOf } = this;
    // The page may have missed a move. The feed reports a table only when it starts to follow that table.
    const missed = topics.filter((topic) => !page.topics.includes(topic) && this.leaves.followsTable(topic));
    for (const topic of page.topics) {
      pagesOf.get(topic)?.delete(page);
      if (pagesOf.get(topic)?.size === 0) pagesOf.delete(topic);
    }
    page.topics = topics;
    for (const topic of topics) pagesOf.getOrInsert(topic, new Set()).add(page);
    if (missed.length > 0) page.send(JSON.stringify(missed));
  }

  private tick(): void {
    this.leaves.subscribe();
    this.ticks += 1;
    if (this.ticks % SLOW_TICKS !== 0 || this.pages.size === 0) return;
    for (const feed of [this.events, this.leaves]) feed.connect();
    this.notify(this.leaves.unfollowedTables());
  }

  private send(topic: string, change: Change): void {
    if (this.changed.size === 0) setImmediate(() => this.flush());
    this.changed.set(topic, change);
  }

  private flush(): void {
    const lists = new Map<Page, Change[]>();
    for (const [topic, change] of this.changed) {
      for (const page of this.pagesOf.get(topic) ?? []) lists.getOrInsert(page, []).push(change);
    }
    this.changed.clear();
    for (const [page, list] of lists) {
      page.isQuiet = false;
      page.send(JSON.stringify(list));
    }
  }
}

/** Serves the WebSocket at `CHANGES_PATH`. */
export function addChangeStream(
  app: FastifyInstance,
  config: Pick<WebConfig, "indexer" | "sequencer" | "proxies" | "sockets">,
): ChangeStream {
  const stream = new ChangeStream(config);
  const { opened, received, closed } = stream.subscriptions((connection, text) => sockets.send([connection], text));
  const sockets: SocketServer = new SocketServer(
    app.server,
    {
      path: CHANGES_PATH,
      maxBytes: MAX_TOPICS_BYTES,
      proxies: config.proxies,
      maxConnections: config.sockets,
      setting: "web.sockets",
    },
    { opened, received: async (connection, _client, text) => received(connection, JSON.parse(text)), closed },
  );
  app.addHook("preClose", async () => {
    sockets.close();
    stream.close();
  });
  return stream;
}
