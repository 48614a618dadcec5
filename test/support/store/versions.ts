import { sql } from "kysely";
import { migrate, type StoreSchema } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";

/**
 * Brings a store to a version, as another release would. Beyond the latest version, the migrations are empty ones.
 * @param statements Run afterwards.
 */
export async function storeAtVersion(
  location: StoreLocation,
  schema: StoreSchema,
  version: number,
  statements: readonly string[] = [],
): Promise<void> {
  const migrations = Array.from(
    { length: version },
    (_, at) => schema.migrations[at] ?? { name: "later", statements: [] },
  );
  const engine = openEngine(location, () => undefined);
  try {
    await migrate(engine, { ...schema, migrations, oldestServed: 0 });
    for (const statement of statements) await sql.raw(statement).execute(engine.db);
  } finally {
    await engine.close();
  }
}
