import { existsSync } from "node:fs";
import { servedVersion, type StoreSchema } from "./migrate";
import { openPostgres } from "./postgres";
import type { SqlEngine, StoreLocation } from "./sqlEngine";
import { readSqlite } from "./sqlite";

/** What a program keeps in a database. */
export interface DatabaseContent<Tables = unknown> {
  readonly schemas: (kind: SqlEngine["kind"]) => readonly StoreSchema[];
  /** Throws STORE_INCOMPATIBLE if the database belongs to another deployment. It runs only once the first schema exists. */
  readonly requireOwner?: (engine: SqlEngine<Tables>) => Promise<unknown>;
}

/** Describes a database that has the same schemas in every engine, and no owner. */
export const withSchemas = (...schemas: readonly StoreSchema[]): Pick<DatabaseContent, "schemas"> => ({
  schemas: () => schemas,
});

/**
 * Checks that this release can serve an open database, without changing it.
 * @throws The errors of `servedVersion` and `requireOwner`.
 */
export async function checkContent<Tables>(
  engine: SqlEngine<Tables>,
  { schemas, requireOwner }: DatabaseContent<Tables>,
): Promise<void> {
  const versions: number[] = [];
  for (const schema of schemas(engine.kind)) versions.push(await servedVersion(engine, schema));
  if (versions[0] !== 0) await requireOwner?.(engine);
}

/** Like {@link checkContent}, for a database that may not exist. It opens a SQLite file read-only. */
export async function checkDatabase<Tables>(location: StoreLocation, content: DatabaseContent<Tables>): Promise<void> {
  if ("sqlite" in location && !existsSync(location.sqlite)) return;
  const engine: SqlEngine<Tables> =
    "sqlite" in location ? readSqlite(location.sqlite) : openPostgres(location.postgres, () => undefined);
  await checkContent(engine, content).finally(() => engine.close());
}
