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

/** Throws DATA_TOO_NEW if the database's schema is newer than this program's, or STORE_INCOMPATIBLE if it is older. */
export async function requireVersion(engine: StoreEngine): Promise<void> {
  const found = await servedVersion(engine, STORE_SCHEMA);
  if (found === MIGRATIONS.length) return;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    "The database schema is older than this program. Start the relayer to migrate it.",
    { context: { found, supported: MIGRATIONS.length } },
  );
}
