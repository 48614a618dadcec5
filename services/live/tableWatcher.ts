import { serviceFetch } from "../../runtime/http/fetchFor";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { SequencerApi, parseSession, type L2Session } from "../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../sdk/layer2/terms";
import { SequencerFeed } from "../web/sequencerFeed";

/** The time after which a table is read again without a notification, before and after it has started. */
const POLL_MS = { waiting: 1_000, running: 30_000 } as const;
/** The time after which a failed read is repeated. */
const RETRY_MS = 1_000;
const MAX_PARALLEL_READS = 8;
const WARNING_INTERVAL_MS = 10_000;

interface Watch {
  readonly table: SessionId;
  readonly onSession: (session: L2Session | undefined) => void;
  isRunning: boolean;
  isReading: boolean;
  dueAt: number;
}

const topicOf = ({ index }: SessionId): string => `table:${index}`;

/**
 * Follows the tables of the referee's matches. The sequencer pushes their changes over one WebSocket, and they are also
 * polled in case that fails. The requests are the site's own, so no player can use up their limits.
 */
export class TableWatcher {
  /** The watches by their topic in `feed`. A leaf has several if it has been reused. */
  private readonly topics = new Map<string, Set<Watch>>();
  private readonly feed: SequencerFeed;
  private readonly api: SequencerApi;
  private reads = 0;
  private warnedAt = -Infinity;

  constructor(
    sequencer: string,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {
    this.api = new SequencerApi(sequencer, serviceFetch);
    this.feed = new SequencerFeed(sequencer, this.topics, (topics, pushed) => this.changed(topics, pushed));
  }

  /**
   * Reports a table's session whenever it has been read, and `undefined` once the table has ended.
   * @returns A function that ends the reports.
   */
  watch(table: SessionId, onSession: Watch["onSession"]): () => void {
    const topic = topicOf(table);
    const watch: Watch = { table, onSession, isRunning: false, isReading: false, dueAt: 0 };
    const watches = this.topics.getOrInsert(topic, new Set()).add(watch);
    this.feed.subscribe();
    this.readDue();
    return () => {
      if (watches.delete(watch) && watches.size === 0) this.topics.delete(topic);
    };
  }

  /** Keeps the subscriptions up to date, and starts the reads that are due. */
  step(): void {
    if (this.topics.size > 0) this.feed.connect();
    this.feed.subscribe();
    this.readDue();
  }

  close(): void {
    this.topics.clear();
    this.feed.close();
  }

  /**
   * Only a pushed start is believed. Any other notification causes a read, because it may be about an earlier table at
   * the same leaf.
   */
  private changed(topics: readonly string[], pushed: unknown): void {
    const session = parseSession(pushed);
    for (const watch of topics.flatMap((topic) => [...(this.topics.get(topic) ?? [])])) {
      if (session?.opening === watch.table.opening && session.phase === "running") this.report(watch, session);
      else watch.dueAt = 0;
    }
    this.readDue();
  }

  /** Starts reads up to the limit. Tables that wait come first, because their players are waiting too. */
  private readDue(): void {
    if (this.reads === MAX_PARALLEL_READS) return;
    const now = this.clock.monotonic();
    const watches = [...this.topics.values()].flatMap((each) => [...each]);
    const due = watches.filter(({ isReading, dueAt }) => !isReading && dueAt <= now);
    due.sort((a, b) => Number(a.isRunning) - Number(b.isRunning) || a.dueAt - b.dueAt);
    for (const watch of due.slice(0, MAX_PARALLEL_READS - this.reads)) void this.read(watch);
  }

  private async read(watch: Watch): Promise<void> {
    this.reads += 1;
    watch.isReading = true;
    watch.dueAt = this.clock.monotonic() + (watch.isRunning ? POLL_MS.running : POLL_MS.waiting);
    try {
      this.report(watch, await this.api.session(watch.table));
    } catch (error) {
      const now = this.clock.monotonic();
      watch.dueAt = now + RETRY_MS;
      if (now >= this.warnedAt + WARNING_INTERVAL_MS) {
        this.warnedAt = now;
        this.log.warn({ leaf: watch.table.index, error }, "failed to read the table of a real-time match");
      }
    }
    this.reads -= 1;
    watch.isReading = false;
    this.readDue();
  }

  private report(watch: Watch, session: L2Session | undefined): void {
    watch.isRunning ||= session?.phase === "running";
    if (this.topics.get(topicOf(watch.table))?.has(watch)) watch.onSession(session);
  }
}
