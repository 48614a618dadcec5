import { createHash } from "node:crypto";
import { sql, type ControlledTransaction, type Kysely } from "kysely";
import type { StoreSchema } from "../../sql/migrate";
import { openPostgres } from "../../sql/postgres";
import type { SqlEngine } from "../../sql/sqlEngine";

/** Time for a statement that may scan a whole table, and for the pause while a page is written to a slow disk. */
const TIMEOUT_MS = 30 * 60_000;
const PAGE_BYTES = 8_000_000;
const PAGE_ROWS = 1_000;
/** The maximum number of parameters in a statement, which must be able to insert a page. */
const MAX_PARAMETERS = 65_535;
/** Makes the text form of a value independent of the server's settings. */
const TEXT_FORMS =
  "set local datestyle = iso; set local timezone = 'UTC'; set local bytea_output = hex; set local extra_float_digits = 3";

/** The values of a row in PostgreSQL's text form, which represents every type exactly. */
export type Row = readonly (string | null)[];

export interface Table {
  readonly name: string;
  readonly columns: readonly string[];
}

export const openForCopying = (url: string): SqlEngine =>
  openPostgres(url, () => undefined, { queryTimeoutMs: TIMEOUT_MS, idleTransactionMs: TIMEOUT_MS });

/** Begins a transaction, and locks those of the schemas' tables that exist. */
export async function beginOn(
  { db }: SqlEngine,
  schemas: readonly StoreSchema[],
  access: "read" | "write",
): Promise<ControlledTransaction<unknown>> {
  const names = (await tablesOf(db, schemas)).map(({ name }) => sql.id(name));
  const tx = await db.startTransaction().execute();
  try {
    if (access === "read") await sql`set transaction isolation level repeatable read, read only`.execute(tx);
    await sql.raw(TEXT_FORMS).execute(tx);
    // A reader locks before it takes its snapshot, in which a table that is truncated later would appear empty.
    const mode = sql.raw(access === "read" ? "access share" : "exclusive");
    if (names.length > 0) await sql`lock table ${sql.join(names)} in ${mode} mode`.execute(tx);
    return tx;
  } catch (error) {
    await rollBack(tx);
    throw error;
  }
}

/** Ends a transaction unless it has ended. If the connection is lost, the server rolls back by itself. */
export async function rollBack(tx: ControlledTransaction<unknown>): Promise<void> {
  if (tx.isCommitted || tx.isRolledBack) return;
  await tx
    .rollback()
    .execute()
    .catch(() => undefined);
}

/** Lists the names that the migrations have given to tables. Each comes after the tables that it refers to. */
function tableNames({ migrations }: StoreSchema): readonly string[] {
  const text = migrations.flatMap(({ statements }) => statements).join(";");
  const mentions = text.matchAll(/\b(?:create\s+table(?:\s+if\s+not\s+exists)?|rename\s+to)\s+"?(\w+)/gi);
  return Array.from(mentions, ([, name]) => `${name}`);
}

/** Lists the existing tables of these schemas, without their version tables. The database may have other tables too. */
export async function tablesOf(db: Kysely<unknown>, schemas: readonly StoreSchema[]): Promise<readonly Table[]> {
  const names = [...new Set(schemas.flatMap(tableNames))];
  const { rows } = await sql<Table>`
    select name, array_agg(attname::text order by attnum) as columns
    from unnest(${names}::text[]) with ordinality as listed (name, place)
    join pg_attribute on attrelid = to_regclass(name) and attnum > 0 and not attisdropped
    group by name, place order by place`.execute(db);
  return rows;
}

/** Reads a table in pages that take little memory. */
export async function* pagesOf(tx: Kysely<unknown>, { name, columns }: Table): AsyncGenerator<readonly Row[]> {
  const texts = columns.map((column) => sql`${sql.id(column)}::text`);
  const lengths = texts.map((text) => sql`coalesce(octet_length(${text}), 0)`);
  const measure = sql<{
    bytes: number | null;
  }>`select max(${sql.join(lengths, sql` + `)}) as bytes from ${sql.id(name)}`;
  const largest = (await measure.execute(tx)).rows[0]?.bytes ?? 0;
  const fitting = Math.min(PAGE_ROWS, PAGE_BYTES / largest, MAX_PARAMETERS / columns.length);
  const fetch = sql.raw<{ row: Row }>(`fetch ${Math.max(1, Math.floor(fitting))} from copied`);
  await sql`declare copied no scroll cursor for select array[${sql.join(texts)}] as row from ${sql.id(name)}`.execute(
    tx,
  );
  for (;;) {
    const { rows } = await fetch.execute(tx);
    if (rows.length === 0) break;
    yield rows.map(({ row }) => row);
  }
  await sql`close copied`.execute(tx);
}

/** Adds up the hashes of rows, so that the result does not depend on their order or on the size of pages. */
export function checksumOf(table: string, rows: readonly Row[]): bigint {
  let sum = 0n;
  for (const row of rows) {
    const hash = createHash("sha256").update(JSON.stringify([table, row]));
    sum += BigInt(`0x${hash.digest("hex")}`);
  }
  return sum;
}
