import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { sql } from "kysely";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { requireUsable } from "../../runtime/files/unusableFile";
import { servedVersion } from "../../runtime/sql/migrate";
import { STORE_SCHEMA } from "./storeSchema";
import { MIGRATIONS } from "./migrations";
import type { StoreEngine } from "./schema";
import { openPostgres } from "../../runtime/sql/postgres";
import { readSqlite, sqliteFiles } from "../../runtime/sql/sqlite";

class RolledBack extends Error {}

/** Describes the store that a relayer would open, without changing it. Throws if a relayer could not start on it. */
export async function inspectStore(location: StoreLocation): Promise<string> {
  if ("sqlite" in location) {
    const { sqlite } = location;
    for (const file of [...sqliteFiles(sqlite), `${sqlite}.lock`, dirname(sqlite)]) requireUsable("write", file);
    if (!existsSync(sqlite)) return "will be created when the relayer starts";
  }
  const engine: StoreEngine =
    "sqlite" in location ? readSqlite(location.sqlite) : openPostgres(location.postgres, () => undefined);
  try {
    if (engine.kind === "postgres") {
      // Test whether this user can write to this server, and roll the write back immediately.
      const written = engine.db.transaction().execute(async (tx) => {
        await sql`create table write_attempt (id bigint)`.execute(tx);
        throw new RolledBack();
      });
      await written.catch((error: unknown) => {
        if (!(error instanceof RolledBack)) throw error;
      });
    }
    const version = await servedVersion(engine, STORE_SCHEMA);
    return version === MIGRATIONS.length
      ? `version ${version}`
      : `version ${version}, will be migrated to version ${MIGRATIONS.length} when the relayer starts`;
  } finally {
    await engine.close();
  }
}
