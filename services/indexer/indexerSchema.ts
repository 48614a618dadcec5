import type { StoreSchema } from "../../runtime/sql/migrate";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";

/** A migration of the indexer's database. A change to a table, or to the JSON that it holds, needs a new one. */
export interface IndexerMigration {
  readonly name: string;
  /** Statements in SQLite's dialect, separated by semicolons. They are adapted for PostgreSQL. */
  readonly sql: string;
}

/** An optional application with tables of its own, which are versioned separately from the core's. */
export interface TableOwner {
  /** The name of the application's folder. */
  readonly name: string;
  /** The migrations of the application's tables, in order. Only append to this list. */
  readonly migrations?: readonly IndexerMigration[];
}

/** The tables of the first migration. Values that queries filter on have their own columns, and the rest is JSON in `body`. */
const TABLES = `
  create table indexer_entities (kind text, id text, body text, primary key (kind, id));
  create table indexer_events (key text primary key, chain bigint, name text, hash text, body text);
  create index indexer_events_chain on indexer_events (chain, key);
  create index indexer_events_name on indexer_events (name, key);
  create index indexer_events_hash on indexer_events (hash, key);
  create table indexer_subjects (subject text, name text, key text, primary key (subject, key)) without rowid;
  create index indexer_subjects_name on indexer_subjects (subject, name, key);
  create table indexer_messages (key text primary key, lane text, seq bigint, leaf text, acc_before text, body text, payload text);
  create unique index indexer_messages_seq on indexer_messages (lane, seq);
  create index indexer_messages_lane on indexer_messages (lane, key);
  create table indexer_deliveries (lane text, leg text, seq bigint, acc_before text, body text, primary key (lane, leg, seq));
  create table indexer_leaves (leaf bigint primary key, owner text, body text);
  create index indexer_leaves_owner on indexer_leaves (owner, leaf);
  create table indexer_identity (body text)`;

/** The tables of layer 2's history, which `layer2/history.ts` describes. */
const HISTORY_TABLES = `
  create table indexer_pages (id bigint primary key, key text, body blob);
  create index indexer_pages_key on indexer_pages (key);
  create table indexer_terms (term bigint, page bigint, primary key (term, page)) without rowid;
  create table indexer_replays (id text primary key, body blob)`;

const CORE_MIGRATIONS: readonly IndexerMigration[] = [
  { name: "1.0", sql: TABLES },
  { name: "compact layer 2 history", sql: HISTORY_TABLES },
  // Only the configuration can tell which contracts the earlier hash stands for, so `openIndexed` converts it.
  { name: "sources instead of a hash", sql: "" },
];

/** Range queries on IDs need byte order, regardless of the server's locale. */
const forPostgres = (sql: string): string =>
  sql.replaceAll(" text", ' text collate "C"').replaceAll(" blob", " bytea").replaceAll(" without rowid", "");

function statementsOf(sql: string, kind: SqlEngine["kind"]): string[] {
  const inDialect = kind === "postgres" ? forPostgres(sql) : sql;
  return inDialect.split(";").filter((statement) => statement !== "");
}

/** Returns the names of the tables that the core's and the applications' migrations create. */
export function indexerTables(apps: readonly TableOwner[]): readonly string[] {
  const migrations = [...CORE_MIGRATIONS, ...apps.flatMap((app) => app.migrations ?? [])];
  return migrations.flatMap(({ sql }) => sql.match(/(?<=create table )\w+/g) ?? []);
}

/** Returns the schemas of the indexer's database: first the core's, and then one for each application with tables. */
export function indexerSchemas(kind: SqlEngine["kind"], apps: readonly TableOwner[]): readonly StoreSchema[] {
  const schema = (versionTable: string, migrations: readonly IndexerMigration[]): StoreSchema => ({
    title: "The indexer's database",
    versionTable,
    migrations: migrations.map(({ name, sql }) => ({ name, statements: statementsOf(sql, kind) })),
  });
  const ofApps = apps.flatMap(({ name, migrations }) =>
    migrations === undefined ? [] : [schema(`indexer_${name}_schema_version`, migrations)],
  );
  return [schema("indexer_schema_version", CORE_MIGRATIONS), ...ofApps];
}
