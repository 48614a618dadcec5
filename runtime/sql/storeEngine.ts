import type { Kysely } from "kysely";
import type { Schema } from "../../relayer/store/schema";

/** Database that the store runs on. */
export interface StoreEngine {
  readonly kind: "sqlite" | "postgres";
  readonly db: Kysely<Schema>;
  /** Notifications between processes. They may be lost and only reduce waiting. */
  readonly bell?: StoreBell;
  close(): Promise<void>;
}

/** Notifies other processes of news. */
export interface StoreBell {
  ring(): void;
  /** Called after another process rang, or after a ring may have been missed. */
  listen(listener: () => void): void;
}
