import { Transaction, type Kysely } from "kysely";
import type { Schema } from "./schema";

/**
 * Runs `step` in the given transaction, or in a new one. Use it even for a single write that must survive a power loss,
 * because only a transaction overrides PostgreSQL's default for `synchronous_commit`.
 */
export function atomically<T>(db: Kysely<Schema>, step: (tx: Transaction<Schema>) => Promise<T>): Promise<T> {
  return db instanceof Transaction ? step(db) : db.transaction().execute(step);
}
