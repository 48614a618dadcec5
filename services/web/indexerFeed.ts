import { RESULT_TOPIC } from "../../protocol/api/siteNetwork";
import { httpRequest } from "../../runtime/http/httpRequest";

/** Matches an address or a hash that is a complete JSON string value in an event. */
const NAMES = /"(0x[0-9a-f]{40}(?:[0-9a-f]{24})?)"/g;
/** Matches the event that has paid out a table, with the table's name and final state. */
const FINISHED = /"finished":\{"table":"([0-9a-z-]+)","state":"(0x[0-9a-f]*)"\}/g;
/** Time without data after which the stream is considered dead. The indexer writes at least every five seconds. */
const IDLE_TIMEOUT_MS = 30_000;

/**
 * Follows the indexer's event stream, and reports the subscribed topics that appear in its events: addresses, hashes and
 * the results of tables.
 */
export class IndexerFeed {
  private connection: AbortController | undefined;
  private wasLost = false;

  constructor(
    private readonly indexer: string,
    private readonly wanted: ReadonlyMap<string, unknown>,
    /** `state` is the final game state, if the topic is a result. */
    private readonly tell: (topic: string, state?: string) => void,
  ) {}

  /** Connects to the indexer's event stream, unless it is already connected. */
  connect(): void {
    if (this.connection !== undefined) return;
    this.connection = new AbortController();
    const idleTimer = setTimeout(() => this.close(), IDLE_TIMEOUT_MS).unref();
    void this.read(this.connection.signal, idleTimer)
      .catch(() => undefined)
      .then(() => {
        clearTimeout(idleTimer);
        this.connection = undefined;
        this.wasLost = true;
      });
  }

  close(): void {
    this.connection?.abort();
  }

  private async read(signal: AbortSignal, idleTimer: NodeJS.Timeout): Promise<void> {
    const { status, body } = await httpRequest(new URL("/api/stream", this.indexer), signal);
    if (status !== 200) return void body.destroy();
    // Events may have been missed while disconnected, so mark all topics as changed.
    if (this.wasLost) for (const topic of this.wanted.keys()) this.tell(topic);
    let unfinished = "";
    for await (const chunk of body as AsyncIterable<Buffer>) {
      idleTimer.refresh();
      // The indexer caches its overviews for a second, so a second report makes clients fetch them again after that.
      if (chunk.includes("data:")) for (let report = 0; report < 2; report++) this.tell("indexer");
      const text = unfinished + chunk.toString("latin1");
      const lines = text.slice(0, text.lastIndexOf("\n") + 1);
      unfinished = text.slice(lines.length);
      for (const [, name = ""] of lines.matchAll(NAMES)) if (this.wanted.has(name)) this.tell(name);
      for (const [, table, state] of lines.matchAll(FINISHED)) {
        if (this.wanted.has(RESULT_TOPIC + table)) this.tell(RESULT_TOPIC + table, state);
      }
    }
  }
}
