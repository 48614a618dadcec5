import * as z from "zod";
import { RESULT_TOPIC } from "../../protocol/api/siteNetwork";
import { siteRequest } from "../../runtime/http/httpRequest";

/** The field of a server-sent event that holds its JSON. The indexer writes each event on one line. */
const DATA_FIELD = "data:";
/** The arguments of an event that has paid out a table have the table's name and final state. */
const payout = z.object({ table: z.string(), state: z.string() });
/** Time without data after which the stream is considered dead. The indexer writes at least every five seconds. */
const IDLE_TIMEOUT_MS = 30_000;

const isEvent = (line: string): boolean => line.startsWith(DATA_FIELD);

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
    const { status, body } = await siteRequest(new URL("/api/stream", this.indexer), signal);
    if (status !== 200) return void body.destroy();
    // Events may have been missed while disconnected, so mark all topics as changed.
    if (this.wasLost) for (const topic of this.wanted.keys()) this.tell(topic);
    const decoder = new TextDecoder();
    let unfinished = "";
    for await (const chunk of body as AsyncIterable<Buffer>) {
      idleTimer.refresh();
      const lines = (unfinished + decoder.decode(chunk, { stream: true })).split("\n");
      const hasNewEvent = lines.slice(isEvent(unfinished) ? 1 : 0).some(isEvent);
      // The indexer caches its overviews for a second, so a second report makes clients fetch them again after that.
      if (hasNewEvent) for (let report = 0; report < 2; report++) this.tell("indexer");
      unfinished = lines.pop() ?? "";
      for (const line of lines.filter(isEvent)) this.take(JSON.parse(line.slice(DATA_FIELD.length)));
    }
  }

  private take(event: { readonly args?: { readonly finished?: unknown } }): void {
    this.tellNames(event);
    const finished = event.args?.finished;
    if (finished === undefined) return;
    const result = payout.safeParse(finished).data;
    if (result && this.wanted.has(RESULT_TOPIC + result.table)) this.tell(RESULT_TOPIC + result.table, result.state);
  }

  /** Reports the wanted addresses and hashes that are a key or a value anywhere in a part of an event. */
  private tellNames(part: unknown): void {
    if (typeof part === "string") {
      if (part.startsWith("0x") && this.wanted.has(part)) this.tell(part);
    } else if (typeof part === "object" && part !== null) {
      for (const [key, value] of Object.entries(part)) {
        this.tellNames(key);
        this.tellNames(value);
      }
    }
  }
}
