import type { Kysely } from "kysely";

/** A SQLite file, or a PostgreSQL server that several processes can share. */
export type StoreLocation = { readonly sqlite: string } | { readonly postgres: string };

/** An open database. `Tables` describes its tables to Kysely. */
export interface SqlEngine<Tables = unknown> {
  readonly kind: "sqlite" | "postgres";
  readonly db: Kysely<Tables>;
  /** Sends notifications between processes. Notifications may be lost, so they serve only to reduce latency. */
  readonly notifier?: SqlNotifier;
  /** Opens separate connections whose statements never time out. Absent if this engine's statements do not either. */
  withoutTimeout?(): SqlEngine<Tables>;
  close(): Promise<void>;
}

/** Notifies other processes that the database has changed. */
export interface SqlNotifier {
  notify(): void;
  /** Calls `listener` after another process has sent a notification, or when a notification may have been missed. */
  listen(listener: () => void): void;
}
