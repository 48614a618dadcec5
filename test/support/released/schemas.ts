import { expect } from "chai";
import { sql } from "kysely";
import { replicaSchema } from "../../../relayer/layer2/replica/replicaSchema";
import { LOG_SCHEMA } from "../../../relayer/layer2/sequencer/storage/postgres/logSchema";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import { migrate, schemaVersion, type StoreSchema } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine, StoreLocation } from "../../../runtime/sql/sqlEngine";
import { BOTS_SCHEMA } from "../../../services/bots/botTables";
import { IDENTITY_SCHEMA } from "../../../services/identity/records";
import { APPS } from "../../../services/indexer/apps/apps";
import { indexerSchemas } from "../../../services/indexer/indexerSchema";
import { BARRED_SAFES_SCHEMA } from "../../../services/keeper/apps/people/barredSafes";
import { NOSTR_SCHEMA } from "../../../services/nostr/storage/eventTables";
import { PUSH_SCHEMA } from "../../../services/push/pushStore";
import { SPONSOR_SCHEMA } from "../../../services/sponsor/sponsorTables";
import { RUNS_SCHEMA } from "../../../services/web/daily/runStore";
import { INVITATIONS_SCHEMA } from "../../../services/web/invitations/invitationStore";

/** Lists the schemas of all stores. */
export const schemasOn = (kind: SqlEngine["kind"]): readonly StoreSchema[] => [
  STORE_SCHEMA,
  LOG_SCHEMA,
  replicaSchema("a fixture"),
  SPONSOR_SCHEMA,
  BARRED_SAFES_SCHEMA,
  ...indexerSchemas(kind, APPS),
  NOSTR_SCHEMA,
  IDENTITY_SCHEMA,
  BOTS_SCHEMA,
  INVITATIONS_SCHEMA,
  RUNS_SCHEMA,
  PUSH_SCHEMA,
];

/** Queries for the definitions of a database's tables, indexes and triggers. */
const DEFINITIONS = {
  sqlite: "select sql as definition from sqlite_schema where sql is not null",
  postgres: `
    select concat_ws(' ', table_name, column_name, data_type, is_nullable, column_default, collation_name) as definition
      from information_schema.columns where table_schema = 'public'
    union all select indexdef from pg_indexes where schemaname = 'public'
    union all select concat_ws(' ', conrelid::regclass, pg_get_constraintdef(oid))
      from pg_constraint where connamespace = 'public'::regnamespace
    union all select pg_get_triggerdef(oid) from pg_trigger where not tgisinternal`,
} as const;

async function definitionsAfter(engine: SqlEngine, schemas: readonly StoreSchema[]): Promise<readonly string[]> {
  for (const schema of schemas) await migrate(engine, schema);
  const { rows } = await sql.raw<{ readonly definition: string }>(DEFINITIONS[engine.kind]).execute(engine.db);
  return rows.map(({ definition }) => definition.replace(/\s+/g, " ")).sort();
}

/**
 * Migrates the stores in a release's database, creates the same stores in an empty one, and compares the results. A
 * store that `schemasOn` does not list makes them differ.
 */
export async function expectSchemaOfNew(released: StoreLocation, empty: StoreLocation): Promise<void> {
  const upgraded = openEngine<unknown>(released, () => undefined);
  const created = openEngine<unknown>(empty, () => undefined);
  try {
    const schemas: StoreSchema[] = [];
    for (const schema of schemasOn(upgraded.kind)) {
      if ((await schemaVersion(upgraded, schema)) > 0) schemas.push(schema);
    }
    const found = await definitionsAfter(upgraded, schemas);
    expect(found, JSON.stringify(released)).to.deep.equal(await definitionsAfter(created, schemas));
  } finally {
    await upgraded.close();
    await created.close();
  }
}
