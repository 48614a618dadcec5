import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { Client } from "pg";
import { CONNECTION_LIFETIME_MS } from "../../sdk/transport/connectionLifetime";
import { clientConfigOf, closeNow } from "./postgresConnections";
import type { SqlNotifier } from "./sqlEngine";

const CHANNEL = "relayer_events";
const UNHEARD =
  "PostgreSQL notifications are not arriving. Connect to the server directly, or through a pooler in session mode. " +
  "Until then, this process sees signatures from other processes two seconds late.";
/** If no notification arrives within this time after connecting, notifications are reported as not working. */
const HEARD_MS = 5_000;
/** Minimum time between two attempts to connect. */
const RETRY_MS = 1_000;

/**
 * Notifications between processes: `NOTIFY` on any connection, `LISTEN` on a dedicated one that is replaced when it
 * breaks and when its lifetime ends.
 */
export class PostgresNotifier implements SqlNotifier {
  private readonly closing = new AbortController();
  private readonly self = randomUUID();
  private client: Client | undefined;
  private wasConnected = false;
  private listening: Promise<void> | undefined;

  constructor(
    private readonly url: string,
    private readonly pool: { query(text: string): Promise<unknown> },
    private readonly onError: (error: Error) => void,
    private readonly lifetimeMs = CONNECTION_LIFETIME_MS,
  ) {}

  notify(): void {
    this.pool.query(`notify ${CHANNEL}, '${this.self}'`).catch((error: unknown) => this.onError(error as Error));
  }

  listen(listener: () => void): void {
    this.listening ??= this.run(listener);
  }

  /** Replaces the listening connection, which cannot tell by itself that its server is no longer the primary. */
  reconnect(): void {
    if (this.client !== undefined) closeNow(this.client);
  }

  async close(): Promise<void> {
    this.closing.abort();
    if (this.client !== undefined) closeNow(this.client);
    await this.listening;
  }

  private async run(listener: () => void): Promise<void> {
    const { signal } = this.closing;
    while (!signal.aborted) {
      // The pause starts with the attempt, so a connection that has lasted is replaced at once.
      const pause = delay(RETRY_MS, undefined, { signal }).catch(() => undefined);
      try {
        await this.connected(listener);
      } catch (error) {
        if (!signal.aborted) this.onError(error as Error);
      }
      await pause;
    }
  }

  /** Listens until the connection ends. */
  private async connected(listener: () => void): Promise<void> {
    const client = new Client(clientConfigOf(this.url, "relayer notifier"));
    this.client = client;
    client.on("error", this.onError);
    client.on("notification", ({ payload }) => {
      if (payload !== this.self) listener();
    });
    const ended = new Promise<void>((resolve) => client.once("end", resolve));
    const lifetime = setTimeout(() => closeNow(client), this.lifetimeMs);
    let idleTimer: NodeJS.Timeout | undefined;
    try {
      // `connect` never settles if the connection is closed first.
      await Promise.race([client.connect(), ended]);
      await client.query(`listen ${CHANNEL}`);
      idleTimer = setTimeout(() => this.onError(new Error(UNHEARD)), HEARD_MS);
      client.once("notification", () => clearTimeout(idleTimer));
      // Send a test notification on another connection. On the same one, it would arrive even through a sharing pooler.
      this.notify();
      // Notifications may have been missed while disconnected.
      if (this.wasConnected) listener();
      this.wasConnected = true;
      await ended;
    } finally {
      clearTimeout(lifetime);
      clearTimeout(idleTimer);
      closeNow(client);
    }
  }
}
