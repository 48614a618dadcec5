import { RelayerError } from "../../runtime/errors";
import { servedVersion, type StoreSchema } from "../../runtime/sql/migrate";
import { MIGRATIONS } from "./migrations";
import type { StoreEngine } from "./schema";

export const STORE_SCHEMA: StoreSchema = {
  title: "The database",
  versionTable: "schema_version",
  migrations: MIGRATIONS,
  oldestServed: 8,
};

/** The first version that has the table `transaction_costs`. */
export const VERSION_WITH_COSTS = 9;

/** The oldest version that can be read without a migration. It lacks only the table `transaction_costs`. */
export const OLDEST_READABLE = 8;

/** Throws DATA_TOO_NEW if the database's schema is newer than this program's, or STORE_INCOMPATIBLE if it is too old. */
export async function requireVersion(engine: StoreEngine, oldest = MIGRATIONS.length): Promise<void> {
  const found = await servedVersion(engine, STORE_SCHEMA);
  if (found >= oldest) return;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    "The database schema is older than this program. Start the relayer to migrate it.",
    { context: { found, supported: MIGRATIONS.length } },
  );
}
