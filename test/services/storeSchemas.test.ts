import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import { Store } from "../../relayer/store/store";
import { migrate } from "../../runtime/sql/migrate";
import { openEngine } from "../../runtime/sql/openEngine";
import type { SqlEngine, StoreLocation } from "../../runtime/sql/sqlEngine";
import { systemClock } from "../../runtime/systemClock";
import { BOTS_SCHEMA } from "../../services/bots/botTables";
import type { IdentityTables } from "../../services/identity/records";
import { openSecrets } from "../../services/identity/secrets";
import type { SecretBox } from "../../services/secrets/secretBox";
import { PushStore, type PushTables } from "../../services/push/pushStore";
import { APPS } from "../../services/indexer/apps/apps";
import { IndexerStore } from "../../services/indexer/indexerStore";
import { openBarredSafes } from "../../services/keeper/apps/people/barredSafes";
import { EventStore } from "../../services/nostr/storage/eventStore";
import { openTables as openSponsor } from "../../services/sponsor/sponsorTables";
import { RUNS_SCHEMA } from "../../services/web/daily/runStore";
import { INVITATIONS_SCHEMA } from "../../services/web/invitations/invitationStore";
import { codeOf } from "../support/expectError";
import { startPostgres, type LocalPostgres } from "../support/store/postgres";
import { temporaryFolder } from "../support/temporaryFolder";
import { newSecretBox } from "../support/store/secretBox";

const ignore = (): void => undefined;
let box: SecretBox;

async function using<Tables, Result>(at: StoreLocation, use: (engine: SqlEngine<Tables>) => Promise<Result>) {
  const engine = openEngine<Tables>(at, ignore);
  return use(engine).finally(() => engine.close());
}

const openIndexer = async (at: StoreLocation) => (await IndexerStore.open(at, "0xchains", ignore, APPS)).close();
const APP_VERSION_TABLES = APPS.filter((app) => app.migrations).map(({ name }) => `indexer_${name}_schema_version`);

/** Opens and closes each store as its service does, by the name of its version table. */
const STORES: Readonly<Record<string, (at: StoreLocation) => Promise<unknown>>> = {
  schema_version: async (at) => (await Store.open(at)).close(),
  sponsor_schema_version: (at) => using(at, openSponsor),
  identity_schema_version: (at) => using(at, (engine: SqlEngine<IdentityTables>) => openSecrets(engine, box)),
  bots_schema_version: (at) => using(at, (engine) => migrate(engine, BOTS_SCHEMA)),
  daily_schema_version: (at) => using(at, (engine) => migrate(engine, RUNS_SCHEMA)),
  invitations_schema_version: (at) => using(at, (engine) => migrate(engine, INVITATIONS_SCHEMA)),
  keeper_barred_schema_version: (at) => using(at, (engine) => openBarredSafes({ engine } as Store)),
  nostr_schema_version: (at) => using(at, (engine) => EventStore.open(engine as never, systemClock)),
  push_schema_version: (at) =>
    using(at, (engine: SqlEngine<PushTables>) => PushStore.open(engine, { publicKey: "", privateKey: "" }, box)),
  indexer_schema_version: openIndexer,
  ...Object.fromEntries(APP_VERSION_TABLES.map((table) => [table, openIndexer])),
};

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`Schema migrations of all services in one ${kind} database`, () => {
    let server: LocalPostgres | undefined;
    let at: StoreLocation;
    let engine: SqlEngine;
    const run = async (text: string) => (await sql.raw(text).execute(engine.db)).rows;
    const openAll = () => Promise.all(Object.values(STORES).map((open) => open(at)));

    before(async () => {
      box = newSecretBox();
      server = kind === "SQLite" ? undefined : await startPostgres();
      const sqlite = join(temporaryFolder("stores-"), "all.sqlite");
      at = server === undefined ? { sqlite } : { postgres: await server.createDatabase("stores") };
      engine = openEngine(at, ignore);
      // Two processes of each service start at once on the empty database.
      await Promise.all([openAll(), openAll()]);
    });
    after(async () => {
      await engine?.close();
      await server?.stop();
    });

    for (const [table, open] of Object.entries(STORES)) {
      it(`refuses to open if ${table} lists a newer or unknown migration, and leaves the newer version unchanged`, async () => {
        await run(`insert into ${table} select max(version) + 1, 'later' from ${table}`);
        const newer = await run(`select * from ${table}`);
        expect(await codeOf(open(at))).to.equal("DATA_TOO_NEW");
        expect(await run(`select * from ${table}`)).to.deep.equal(newer);
        await run(`delete from ${table} where name = 'later'`);
        await run(`update ${table} set name = 'foreign' where version = 1`);
        expect(await codeOf(open(at))).to.equal("STORE_INCOMPATIBLE");
        await run(`update ${table} set name = '1.0' where version = 1`);
        await open(at);
      });
    }
  });
}
