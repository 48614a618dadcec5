import { schemaVersion, type StoreSchema } from "../../sql/migrate";
import { parsePostgresUrl } from "../../sql/postgresUrl";
import { backupFailed } from "../archive";
import { LAYOUT, PostgresRestoration, copiedTables, type Layout } from "./postgresRestoration";
import { beginOn, openForCopying, pagesOf, rollBack } from "./postgresTables";
import type { Part, RemoteStore } from "./remoteStore";

/** Describes how the tables of these schemas in a PostgreSQL database are backed up and restored. */
export function postgresStore(url: string, schemas: readonly StoreSchema[]): RemoteStore {
  const title = `the PostgreSQL database ${parsePostgresUrl(url).name}`;
  return {
    title,
    holds: schemas.map(({ versionTable }) => versionTable),
    copy: () => copyDatabase(url, schemas, title),
    restore: async () => new PostgresRestoration(openForCopying(url), schemas, title),
  };
}

const partOf = (name: string, value: unknown): Part => ({ name, bytes: Buffer.from(JSON.stringify(value)) });

/** Copies one committed state of a database, without blocking its writers. */
async function* copyDatabase(url: string, schemas: readonly StoreSchema[], title: string): AsyncGenerator<Part> {
  await using stack = new AsyncDisposableStack();
  const engine = stack.adopt(openForCopying(url), (each) => each.close());
  const tx = stack.adopt(await beginOn(engine, schemas, "read"), rollBack);
  const versions: Layout["versions"] = {};
  for (const schema of schemas) versions[schema.versionTable] = await schemaVersion({ ...engine, db: tx }, schema);
  const tables = await copiedTables(tx, schemas);
  if (tables.length === 0) {
    throw backupFailed(
      `There is no data of this program in ${title}. Check the URL. If the program has never started, add --local-only.`,
    );
  }
  yield partOf(LAYOUT, { versions, tables });
  for (const table of tables) {
    for await (const rows of pagesOf(tx, table)) yield partOf(table.name, rows);
  }
}
