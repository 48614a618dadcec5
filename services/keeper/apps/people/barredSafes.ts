import { sql } from "kysely";
import type { Store } from "../../../../relayer/store/store";
import { migrate, type StoreSchema } from "../../../../runtime/sql/migrate";

/**
 * The Safes whose scheduled transactions the keeper never executes again, because one of them lost it money. Creating
 * such a Safe costs an attacker more gas than the keeper loses. A daily budget would not do, because one attacker could
 * use it up for everyone.
 */
export interface BarredSafes {
  has(safe: string): Promise<boolean>;
  add(safe: string): Promise<unknown>;
}

export const BARRED_SAFES_SCHEMA: StoreSchema = {
  title: "The keeper's database",
  versionTable: "keeper_barred_schema_version",
  migrations: [{ name: "1.0", statements: ["create table if not exists keeper_barred (safe text primary key)"] }],
};

export async function openBarredSafes({ engine }: Store): Promise<BarredSafes> {
  await migrate(engine, BARRED_SAFES_SCHEMA);
  const { db } = engine;
  return {
    has: async (safe) => (await sql`select 1 from keeper_barred where safe = ${safe}`.execute(db)).rows.length > 0,
    add: (safe) => sql`insert into keeper_barred values (${safe}) on conflict do nothing`.execute(db),
  };
}
