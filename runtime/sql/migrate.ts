import type { DatabaseSync } from "node:sqlite";
import { sql, type Kysely } from "kysely";
import { RelayerError } from "../errors";
import { documentLink } from "../hints";
import { requireVersion } from "../programs";
import { requireKnownFormat } from "../version";
import type { SqlEngine } from "./sqlEngine";

/*
 * The migration tool of all SQL stores.
 *
 * Kysely's `Migrator` is not used, because on SQLite it takes no lock and opens no transaction. Two processes that start
 * together could both apply a migration, and a crash could leave half of one behind. It also reports a database from a
 * newer version as having "corrupted migrations".
 */

export interface Migration {
  readonly name: string;
  /** One statement each, valid on every database that the store supports unless `only` is set. */
  readonly statements: readonly string[];
  /** The only database that needs the statements. Any other one just records the migration. */
  readonly only?: SqlEngine["kind"];
}

/** The tables of one store. Several stores can share a database, and each has its own version. */
export interface StoreSchema {
  /** Names the store at the start of an error message, as in "The sponsor's database". */
  readonly title: string;
  /** The table that lists the applied migrations. */
  readonly versionTable: string;
  /**
   * All migrations, in order. Only append to this list, because a database at version n has already applied the first n.
   */
  readonly migrations: readonly Migration[];
  /**
   * The version that 3.0.0 wrote, if the store holds a network's state. An older store belongs to contracts that cannot
   * be served, and migrating it would only keep its own release from opening it.
   */
  readonly oldestServed?: number;
  /** How a restore of PostgreSQL differs from an exact copy. */
  readonly restore?: {
    /** The tables whose rows a backup leaves out. */
    readonly transient: readonly string[];
    /** A repeatable statement that marks the store as restored. It may write only to transient tables. */
    readonly mark: string;
  };
}

/** Key of the PostgreSQL advisory lock that is held during migrations. The value is arbitrary. */
const ADVISORY_LOCK = 7_117_003n;

interface Applied {
  readonly name: string;
}

const createVersionTable = ({ versionTable }: StoreSchema): string =>
  `create table if not exists ${versionTable} (version bigint primary key, name text not null)`;
const selectApplied = ({ versionTable }: StoreSchema): string => `select name from ${versionTable} order by version`;

/** Throws unless the applied migrations are the first ones of the schema. */
function requireKnown({ title, migrations }: StoreSchema, applied: readonly Applied[]): void {
  requireKnownFormat(title, applied.length, migrations.length);
  const at = applied.findIndex(({ name }, index) => name !== migrations[index]?.name);
  if (at === -1) return;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `${title} has applied the migration "${applied[at]?.name}" where this program has "${migrations[at]?.name}". ` +
      "A release before 3.0.0 or a build from another branch wrote it. Run that program, or restore a backup.",
  );
}

/** Throws STORE_INCOMPATIBLE if a store at this version belongs to a network from before 3.0.0. */
function requireServed({ title, oldestServed = 0 }: StoreSchema, version: number): void {
  if (version === 0 || version >= oldestServed) return;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `${title} was written by release 2.0.0 or earlier, whose network this release cannot serve. It was not changed. ` +
      "Keep running that release on it, or give a new deployment an empty store " +
      `(${documentLink("docs/concepts/releases.md")}).`,
    { context: { found: version, oldestServed } },
  );
}

/** Returns the statements that apply and record the missing migrations. */
function pendingStatements(
  schema: StoreSchema,
  applied: readonly Applied[],
  kind: SqlEngine["kind"],
): readonly string[] {
  requireKnown(schema, applied);
  requireServed(schema, applied.length);
  return schema.migrations.flatMap(({ name, statements, only = kind }, index) => {
    if (index < applied.length) return [];
    const record = `insert into ${schema.versionTable} values (${index + 1}, '${name.replaceAll("'", "''")}')`;
    return only === kind ? [...statements, record] : [record];
  });
}

const appliedIn = async <Tables>(db: Kysely<Tables>, schema: StoreSchema): Promise<readonly Applied[]> =>
  (await sql.raw<Applied>(selectApplied(schema)).execute(db)).rows;

function appliedInSync(database: DatabaseSync, schema: StoreSchema): readonly Applied[] {
  const rows = database.prepare(selectApplied(schema)).all();
  return rows.map(({ name }) => ({ name: String(name) }));
}

/** Throws PROGRAM_UNSUPPORTED if the PostgreSQL server is too old. */
async function requireServer<Tables>({ db, kind }: SqlEngine<Tables>): Promise<void> {
  if (kind !== "postgres") return;
  const { rows } = await sql<{ version: string }>`select current_setting('server_version') as version`.execute(db);
  requireVersion("postgres", rows[0]?.version);
}

/**
 * Migrates a store to its latest version. All migrations run in one transaction under a lock and without a timeout, so
 * any number of processes may start at once, and a failure changes nothing.
 * @returns The versions before and after.
 * @throws DATA_TOO_NEW if a newer program has migrated the store, or STORE_INCOMPATIBLE if it has other migrations or is
 * too old to be served. Throws PROGRAM_UNSUPPORTED if the PostgreSQL server is too old.
 */
export async function migrate<Tables>(
  engine: SqlEngine<Tables>,
  schema: StoreSchema,
): Promise<{ readonly from: number; readonly to: number }> {
  await requireServer(engine);
  const own = engine.withoutTimeout?.();
  try {
    return await (own ?? engine).db.transaction().execute((tx) => migrateIn(tx, schema, engine.kind));
  } finally {
    await own?.close();
  }
}

/** Like {@link migrate}, in a transaction that the caller has begun. */
export async function migrateIn<Tables>(
  tx: Kysely<Tables>,
  schema: StoreSchema,
  kind: SqlEngine["kind"],
): Promise<{ readonly from: number; readonly to: number }> {
  if (kind === "postgres") await sql`select pg_advisory_xact_lock(${ADVISORY_LOCK})`.execute(tx);
  await sql.raw(createVersionTable(schema)).execute(tx);
  const applied = await appliedIn(tx, schema);
  for (const statement of pendingStatements(schema, applied, kind)) await sql.raw(statement).execute(tx);
  return { from: applied.length, to: schema.migrations.length };
}

/** Like {@link migrate}, for a synchronous SQLite connection on which the caller has begun a write transaction. */
export function migrateSync(database: DatabaseSync, schema: StoreSchema): void {
  database.exec(createVersionTable(schema));
  const applied = appliedInSync(database, schema);
  for (const statement of pendingStatements(schema, applied, "sqlite")) database.exec(statement);
}

/**
 * Returns the version of a store without changing it, or 0 if it was never migrated.
 * @throws The errors of {@link migrate}, except for a store that is too old.
 */
export async function schemaVersion<Tables>(engine: SqlEngine<Tables>, schema: StoreSchema): Promise<number> {
  await requireServer(engine);
  const { db, kind } = engine;
  const table =
    kind === "postgres"
      ? sql`select 1 where to_regclass(${schema.versionTable}) is not null`
      : sql`select 1 from sqlite_schema where name = ${schema.versionTable}`;
  const applied = (await table.execute(db)).rows.length === 0 ? [] : await appliedIn(db, schema);
  requireKnown(schema, applied);
  return applied.length;
}

/**
 * Like {@link schemaVersion}, but also throws STORE_INCOMPATIBLE for a store of a network that this release cannot serve.
 */
export async function servedVersion<Tables>(engine: SqlEngine<Tables>, schema: StoreSchema): Promise<number> {
  const version = await schemaVersion(engine, schema);
  requireServed(schema, version);
  return version;
}

/** Throws the errors of {@link servedVersion}, for a synchronous SQLite connection. */
export function requireServedSync(database: DatabaseSync, schema: StoreSchema): void {
  const tables = database.prepare("select 1 from sqlite_schema where name = ?").all(schema.versionTable);
  const applied = tables.length === 0 ? [] : appliedInSync(database, schema);
  requireKnown(schema, applied);
  requireServed(schema, applied.length);
}
