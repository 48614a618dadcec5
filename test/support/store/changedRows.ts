import { sql } from "kysely";
import type { Store } from "../../../relayer/store/store";

/** Returns the number of rows that a SQLite store has inserted, updated or deleted since it was opened. */
export async function changedRows({ engine }: Store): Promise<number> {
  const { rows } = await sql<{ count: bigint }>`select total_changes() as count`.execute(engine.db);
  return Number(rows[0]?.count);
}
