import { sql } from "kysely";
import type { Store } from "../../../../relayer/store/store";

/**
 * The Safes whose scheduled transactions the keeper never executes again, because one of them lost it money. Creating
 * such a Safe costs an attacker more gas than the keeper loses.
 */
export interface BarredSafes {
  has(safe: string): Promise<boolean>;
  add(safe: string): Promise<unknown>;
}

export async function openBarredSafes({ engine: { db } }: Store): Promise<BarredSafes> {
  await sql`create table if not exists keeper_barred (safe text primary key)`.execute(db);
  return {
    has: async (safe) => (await sql`select 1 from keeper_barred where safe = ${safe}`.execute(db)).rows.length > 0,
    add: (safe) => sql`insert into keeper_barred values (${safe}) on conflict do nothing`.execute(db),
  };
}
