import { backoffMs } from "../../backoff";
import { sleep } from "../../sleep";
import type { PostedTable } from "../postedApi";
import type { Inbox } from "./inbox";
import { ReadLoop, attempt } from "./readLoop";
import { hasPostedNews } from "./tableState";

/** The pauses after reads that failed, or in which the witness did not have the table yet. */
const BACKOFF = { firstMs: 1_000, maxMs: 30_000 };
/** The longest time for which a running game waits for a read of the posted table, in milliseconds. */
const WAIT_MS = 1_000;

/**
 * Two sources of a table's posted state. They are services that execute the posted batches independently of each other.
 */
export interface PostedSources {
  /** Reads the table from the indexer. Resolves to `undefined` if the table is not running in the posted batches. */
  readonly posted?: () => Promise<PostedTable | undefined>;
  /** Reads the table from the sponsor, which acts as a tiebreaker when the sequencer and the indexer disagree. */
  readonly witness?: () => Promise<PostedTable | undefined>;
}

/** What the loop needs to know about its table. */
export interface PostedReader {
  /** Returns the time between two reads if no batch is announced, in milliseconds. It can be `Infinity`. */
  intervalMs(): number;
  /** Returns true if the sequencer has reported a posted state. */
  isReported(table: PostedTable): boolean;
}

/** Reads a table from the posted batches: at the start, whenever a batch is announced, and at an interval. */
export class PostedLoop extends ReadLoop {
  private isAnnounced = true;
  private readAt = 0;
  private misses = 0;
  private retryAt = Infinity;
  /** The indexer's latest table while the witness is the source, and the request for a newer one. */
  private indexed: PostedTable | undefined;
  private indexing: Promise<void> | undefined;

  constructor(
    private readonly sources: PostedSources,
    private readonly inbox: Inbox,
    private readonly reader: PostedReader,
  ) {
    super();
  }

  /** Reads the table again, which then causes a round. Returns false if the posted table is not followed. */
  announce(): boolean {
    this.isAnnounced = true;
    this.schedule();
    return this.isRunning && !this.inbox.state.isFast;
  }

  /** Brings the posted table of the current round up to date, unless the source is slow to respond. */
  async catchUp(): Promise<void> {
    if (this.reading === undefined) this.announce();
    await briefly(this.reading);
    this.inbox.apply({ type: "postedTaken" });
  }

  /** Catches up at once if no posted table is known, and a backoff delays the read that may find one. */
  async retryIfMissing(): Promise<void> {
    if (this.inbox.state.posted === undefined && this.misses > 0) await this.catchUp();
  }

  /**
   * Switches from the indexer to the witness (the sponsor) as the source of posted state, until a request to the
   * witness fails. Call it when the sequencer and the indexer disagree, because either of them could be at fault.
   * @returns False if the witness is already in use or is unavailable.
   */
  async callWitness(): Promise<boolean> {
    if (this.inbox.state.source === "witness" || this.sources.witness === undefined) return false;
    const table = await attempt(() => this.sources.witness?.());
    if (table === null) return false;
    this.inbox.apply({ type: "witnessCalled", table });
    this.recordRead(table === undefined);
    this.schedule();
    return true;
  }

  /** Returns true if the indexer has the same state for this table, and has it in a certified batch. */
  async isCertified(table: PostedTable): Promise<boolean> {
    const indexed = this.inbox.state.source === "indexer" ? table : await this.readIndexer();
    return indexed?.state === table.state && indexed.progress === table.progress && indexed.isCertified();
  }

  protected dueAt(): number {
    if (this.inbox.state.isFast) return Infinity;
    return this.isAnnounced ? 0 : Math.min(this.readAt + this.reader.intervalMs(), this.retryAt);
  }

  protected async read(): Promise<void> {
    const { inbox, sources, isAnnounced } = this;
    const { source } = inbox.state;
    this.isAnnounced = false;
    const table = await attempt(() => (source === "witness" ? sources.witness?.() : sources.posted?.()));
    if (table === null) inbox.apply({ type: "postedFailed", source });
    else inbox.apply({ type: "postedRead", source, table, isReported: !table || this.reader.isReported(table) });
    // Only the indexer announces new batches, and the witness may execute them later.
    this.recordRead(table === null || (source === "witness" && table === undefined));
    // An announcement can also stand for a new certificate, which does not change the table.
    if (isAnnounced || hasPostedNews(inbox.state)) inbox.wake();
  }

  private recordRead(isMiss: boolean): void {
    this.readAt = performance.now();
    this.retryAt = isMiss ? this.readAt + backoffMs(this.misses, BACKOFF) : Infinity;
    this.misses = isMiss ? this.misses + 1 : 0;
  }

  /** Returns the indexer's table. If the indexer is slow, its response serves the next call. */
  private async readIndexer(): Promise<PostedTable | undefined> {
    this.indexing ??= attempt(() => this.sources.posted?.()).then((table) => {
      this.indexed = table ?? undefined;
      this.indexing = undefined;
    });
    await briefly(this.indexing);
    return this.indexed;
  }
}

async function briefly(work: Promise<void> | undefined): Promise<void> {
  const done = new AbortController();
  await Promise.race([work, sleep(WAIT_MS, done.signal)]);
  done.abort();
}
