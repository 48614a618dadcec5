import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { Client, type Pool } from "pg";
import type { SqlNotifier } from "./sqlEngine";

const CHANNEL = "relayer_events";
const UNHEARD =
  "PostgreSQL notifications are not arriving. Connect to the server directly, or through a pooler in session mode. " +
  "Until then, this process sees signatures from other processes two seconds late.";
/** If no notification arrives within this time after connecting, notifications are reported as not working. */
const HEARD_MS = 5_000;
/** Pause before reconnecting. */
const RETRY_MS = 1_000;

/** Notifications between processes: `NOTIFY` on any connection, `LISTEN` on a dedicated one that reconnects. */
export class PostgresNotifier implements SqlNotifier {
  private readonly closing = new AbortController();
  private readonly self = randomUUID();
  private client: Client | undefined;
  private wasConnected = false;
  private listening: Promise<void> | undefined;

  constructor(
    private readonly url: string,
    private readonly pool: Pool,
    private readonly onError: (error: Error) => void,
  ) {}

  notify(): void {
    this.pool.query(`notify ${CHANNEL}, '${this.self}'`).catch((error: unknown) => this.onError(error as Error));
  }

  listen(listener: () => void): void {
    this.listening ??= this.run(listener);
  }

  async close(): Promise<void> {
    this.closing.abort();
    await this.client?.end().catch(() => undefined);
    await this.listening;
  }

  private async run(listener: () => void): Promise<void> {
    const { signal } = this.closing;
    while (!signal.aborted) {
      try {
        await this.connected(listener);
      } catch (error) {
        if (!signal.aborted) this.onError(error as Error);
      }
      await delay(RETRY_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Listens until the connection ends. */
  private async connected(listener: () => void): Promise<void> {
    const client = new Client({ connectionString: this.url, keepAlive: true, application_name: "relayer notifier" });
    this.client = client;
    client.on("error", this.onError);
    client.on("notification", ({ payload }) => {
      if (payload !== this.self) listener();
    });
    const ended = new Promise<void>((resolve) => client.once("end", resolve));
    // `connect` never settles if `close` comes first.
    await Promise.race([client.connect(), ended]);
    await client.query(`listen ${CHANNEL}`);
    const idleTimer = setTimeout(() => this.onError(new Error(UNHEARD)), HEARD_MS);
    void ended.then(() => clearTimeout(idleTimer));
    client.once("notification", () => clearTimeout(idleTimer));
    // Send a test notification on another connection. On the same one, it would arrive even through a sharing pooler.
    this.notify();
    // Notifications may have been missed while disconnected.
    if (this.wasConnected) listener();
    this.wasConnected = true;
    if (this.closing.signal.aborted) await client.end();
    await ended;
  }
}
