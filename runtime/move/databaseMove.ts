import { createHash } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import { isDeepStrictEqual } from "node:util";
import { sql, type Kysely } from "kysely";
import { closeSqlite, connectSqlite, isBusy } from "../files/sqliteConnection";
import { unusableFile } from "../files/unusableFile";
import { checkDatabase } from "../sql/checkDatabase";
import { migrate, migrateSync, requireServedSync, type StoreSchema } from "../sql/migrate";
import { openPostgres } from "../sql/postgres";
import type { SqlEngine } from "../sql/sqlEngine";
import { sqliteFiles } from "../sql/sqlite";
import { copyDiffers, moveFailed, notEmpty, stillRunning, type Move } from "./moveToPostgres";

/** Rows per statement. A row can hold a blob of 256 kB in hex, and a statement has at most 65,535 parameters. */
const PAGE_ROWS = 200;

type Row = readonly unknown[];
type Pages = Iterable<readonly Row[]> | AsyncIterable<readonly Row[]>;

interface Table {
  readonly name: string;
  readonly columns: readonly string[];
}

/** A SQLite file, the database that replaces it, and all stores that the file can contain. */
export interface MovedDatabase extends Pick<Move, "path" | "postgres"> {
  readonly schemas: (kind: SqlEngine["kind"]) => readonly StoreSchema[];
}

/** Plans the move of all tables of a SQLite file. The file is migrated first, as it would be by a start. */
export function databaseMove(database: MovedDatabase): Move {
  return {
    ...database,
    lock() {
      const source = openAlone(database.path);
      return {
        async check() {
          for (const schema of database.schemas("sqlite")) requireServedSync(source, schema);
          await checkDatabase({ postgres: database.postgres }, database);
        },
        copy: () => copyDatabase(source, database),
        release: () => closeSqlite(source),
      };
    },
  };
}

/** Opens a SQLite file and locks it. SQLite leaves WAL mode only if no other connection is open, even an idle one. */
function openAlone(path: string): DatabaseSync {
  const setUp = "pragma journal_mode = delete; pragma locking_mode = exclusive; begin exclusive";
  try {
    return connectSqlite(path, { timeout: 0 }, setUp);
  } catch (error) {
    throw isBusy(error) ? stillRunning(path, error) : unusableFile(sqliteFiles(path), error);
  }
}

async function copyDatabase(source: DatabaseSync, database: MovedDatabase): Promise<string> {
  const schemas = database.schemas("sqlite");
  // Migrations may insert rows, so an unused database is recognized by comparing it with this one.
  using unused = connectSqlite(":memory:");
  for (const each of [source, unused]) for (const schema of schemas) migrateSync(each, schema);
  source.exec("commit");
  const tables = tablesOf(unused, schemas);
  const unknown = tablesOf(source, schemas).find(({ name }) => !tables.some((table) => table.name === name));
  if (unknown !== undefined) {
    throw moveFailed(`${database.path} has the table ${unknown.name}, which this program does not know how to move.`);
  }
  const original = await checksums(tables, (table) => sqlitePages(source, table));

  const target = openPostgres<unknown>(database.postgres, () => undefined);
  try {
    for (const schema of database.schemas("postgres")) await migrate(target, schema);
    await target.db.transaction().execute(async (tx) => {
      const names = sql.join(tables.map(({ name }) => sql.id(name)));
      await sql`lock table ${names} in exclusive mode`.execute(tx);
      const stored = () => checksums(tables, (table) => postgresPages(tx, table));
      const found = await stored();
      if (isDeepStrictEqual(found, original)) return;
      if (!isDeepStrictEqual(found, await checksums(tables, (table) => sqlitePages(unused, table)))) {
        throw notEmpty(database);
      }
      await sql`truncate ${names}`.execute(tx);
      for (const table of tables) for (const rows of sqlitePages(source, table)) await insert(tx, table, rows);
      if (!isDeepStrictEqual(await stored(), original)) throw copyDiffers(database.path);
    });
  } finally {
    await target.close();
  }
  return `${original.reduce((sum, { rows }) => sum + rows, 0)} rows`;
}

/** Lists the tables with data in the order of their creation, in which each comes after those that it refers to. */
function tablesOf(database: DatabaseSync, schemas: readonly StoreSchema[]): readonly Table[] {
  const names = (query: string): string[] =>
    database
      .prepare(query)
      .all()
      .map(({ name }) => String(name));
  return names("select name from sqlite_schema where type = 'table' and name not like 'sqlite%' order by rowid")
    .filter((name) => !schemas.some(({ versionTable }) => versionTable === name))
    .map((name) => ({ name, columns: names(`select name from pragma_table_info('${name}')`) }));
}

const selectAll = ({ name, columns }: Table): string => `select "${columns.join('", "')}" from "${name}"`;

function* sqlitePages(database: DatabaseSync, table: Table): Generator<readonly Row[]> {
  const page: Row[] = [];
  const statement = database.prepare(selectAll(table), { readBigInts: true });
  for (const row of statement.iterate()) {
    page.push(table.columns.map((column) => storable(row[column])));
    if (page.length === PAGE_ROWS) yield page.splice(0);
  }
  if (page.length > 0) yield page;
}

/** Replaces each NUL character, which PostgreSQL cannot store, with the replacement character. */
const storable = (value: unknown): unknown => (typeof value === "string" ? value.replaceAll("\0", "\uFFFD") : value);

async function* postgresPages(tx: Kysely<unknown>, table: Table): AsyncGenerator<readonly Row[]> {
  await sql.raw(`declare moved no scroll cursor for ${selectAll(table)}`).execute(tx);
  for (;;) {
    const { rows } = await sql.raw<Record<string, unknown>>(`fetch ${PAGE_ROWS} from moved`).execute(tx);
    if (rows.length === 0) break;
    yield rows.map((row) => table.columns.map((column) => row[column]));
  }
  await sql`close moved`.execute(tx);
}

async function insert(tx: Kysely<unknown>, { name, columns }: Table, rows: readonly Row[]): Promise<void> {
  const values = sql.join(rows.map((row) => sql`(${sql.join(row)})`));
  await sql`insert into ${sql.id(name)} (${sql.join(columns.map((each) => sql.id(each)))}) values ${values}`.execute(
    tx,
  );
}

/** Counts the rows of each table and adds up their hashes, so that the result does not depend on their order. */
async function checksums(tables: readonly Table[], read: (table: Table) => Pages) {
  const textOf = (value: unknown): string | null =>
    value === null ? null : value instanceof Uint8Array ? Buffer.from(value).toString("hex") : String(value);
  const all: { rows: number; sum: bigint }[] = [];
  for (const table of tables) {
    const checksum = { rows: 0, sum: 0n };
    for await (const rows of read(table)) {
      checksum.rows += rows.length;
      for (const row of rows) {
        checksum.sum += BigInt(
          `0x${createHash("sha256")
            .update(JSON.stringify(row.map(textOf)))
            .digest("hex")}`,
        );
      }
    }
    all.push(checksum);
  }
  return all;
}
