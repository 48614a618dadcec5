import type { Kysely } from "kysely";

/** A SQLite file, or a PostgreSQL server that several processes can share. */
export type StoreLocation = { readonly sqlite: string } | { readonly postgres: string };

/** An open database. `Tables` describes its tables to Kysely. */
export interface SqlEngine<Tables = unknown> {
  readonly kind: "sqlite" | "postgres";
  readonly db: Kysely<Tables>;
  /** Notifications between processes. They may be lost and only reduce waiting. */
  readonly notifier?: SqlNotifier;
  close(): Promise<void>;
}

/** Notifies other processes of news. */
export interface SqlNotifier {
  notify(): void;
  /** Called after another process rang, or after a ring may have been missed. */
  listen(listener: () => void): void;
}
