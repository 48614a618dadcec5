import { httpRequest } from "../../runtime/http/httpRequest";

/** An address or a hash, as a whole value of an event. */
const NAMES = /"(0x[0-9a-f]{40}(?:[0-9a-f]{24})?)"/g;
/** Characters of a chunk that are read again with the next one, since a name may lie across both. */
const OVERLAP = 67;
/** The index writes every five seconds. */
const IDLE_TIMEOUT_MS = 30_000;

/** Collects the wanted topics that the index's events name. */
export class IndexerFeed {
  private readonly changed = new Set<string>();
  private connection: AbortController | undefined;
  private wasLost = false;

  constructor(
    private readonly indexer: string,
    private readonly wanted: ReadonlyMap<string, unknown>,
  ) {}

  /** Opens the index's stream, unless it is open. */
  connect(): void {
    if (this.connection !== undefined) return;
    this.connection = new AbortController();
    const idleTimer = setTimeout(() => this.close(), IDLE_TIMEOUT_MS).unref();
    void this.read(this.connection.signal, idleTimer)
      .catch(() => undefined)
      .then(() => {
        clearTimeout(idleTimer);
        [this.connection, this.wasLost] = [undefined, true];
      });
  }

  takeChanges(): readonly string[] {
    const topics = [...this.changed];
    this.changed.clear();
    return topics;
  }

  close(): void {
    this.connection?.abort();
  }

  private async read(signal: AbortSignal, idleTimer: NodeJS.Timeout): Promise<void> {
    const { status, body } = await httpRequest(new URL("/api/stream", this.indexer), signal);
    if (status !== 200) return void body.destroy();
    // Anything may have happened meanwhile.
    if (this.wasLost) for (const topic of this.wanted.keys()) this.changed.add(topic);
    let text = "";
    for await (const chunk of body as AsyncIterable<Buffer>) {
      idleTimer.refresh();
      if (chunk.includes("data:")) this.changed.add("indexer");
      text = text.slice(-OVERLAP) + chunk.toString("latin1");
      for (const [, name = ""] of text.matchAll(NAMES)) if (this.wanted.has(name)) this.changed.add(name);
    }
  }
}
