import { sql, type Kysely } from "kysely";
import { RelayerError } from "../../runtime/errors";
import { MIGRATIONS, type Migration } from "./migrations";
import type { Schema, StoreEngine } from "./schema";

/** Key of the PostgreSQL advisory lock that is held during migrations. The value is arbitrary. */
const ADVISORY_LOCK = 7_117_003n;

interface Versioned {
  readonly version: bigint | null;
}

async function appliedVersion(db: Kysely<Schema>): Promise<number> {
  const { rows } = await sql<Versioned>`select max(version) as version from schema_version`.execute(db);
  return Number(rows[0]?.version ?? 0n);
}

/**
 * Migrates the database to the latest version, in one transaction under a lock, so that any number of processes may
 * start at once. Rejects a database that a newer program has migrated.
 */
export async function migrate(
  engine: StoreEngine,
  migrations: readonly Migration[] = MIGRATIONS,
): Promise<{ readonly from: number; readonly to: number }> {
  return engine.db.transaction().execute(async (tx) => {
    if (engine.kind === "postgres") await sql`select pg_advisory_xact_lock(${ADVISORY_LOCK})`.execute(tx);
    await sql`create table if not exists schema_version (version bigint primary key, name text not null)`.execute(tx);
    const from = await appliedVersion(tx);
    if (from > migrations.length) {
      throw new RelayerError(
        "STORE_INCOMPATIBLE",
        "The database was written by a newer version of this program. Upgrade to that version.",
        {
          context: { storeVersion: from, programVersion: migrations.length },
        },
      );
    }
    for (const [offset, migration] of migrations.slice(from).entries()) {
      for (const statement of migration.statements) await sql.raw(statement).execute(tx);
      const version = BigInt(from + offset + 1);
      await sql`insert into schema_version (version, name) values (${version}, ${migration.name})`.execute(tx);
    }
    return { from, to: migrations.length };
  });
}

/** Version of the database; 0 if it was never migrated. */
export async function storeVersion(engine: StoreEngine): Promise<number> {
  const tables = await engine.db.introspection.getTables();
  return tables.some((table) => table.name === "schema_version") ? appliedVersion(engine.db) : 0;
}

/** Throws `STORE_INCOMPATIBLE` if the database's schema version differs from the one that this program uses. */
export async function requireVersion(engine: StoreEngine): Promise<void> {
  const version = await storeVersion(engine);
  if (version === MIGRATIONS.length) return;
  const remedy =
    version < MIGRATIONS.length
      ? "The database schema is older than this program. Start the relayer to migrate it."
      : "The database was written by a newer version of this program. Upgrade to that version.";
  throw new RelayerError("STORE_INCOMPATIBLE", remedy, {
    context: { storeVersion: version, programVersion: MIGRATIONS.length },
  });
}
