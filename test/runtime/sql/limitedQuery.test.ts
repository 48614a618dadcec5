import { expect } from "chai";
import { sql } from "kysely";
import { Client } from "pg";
import { connectionFindings } from "../../../relayer/app/doctor/connectionFindings";
import { LogDatabase } from "../../../relayer/layer2/sequencer/storage/postgres/logDatabase";
import { openPostgres } from "../../../runtime/sql/postgres";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { failure } from "../../support/expectError";
import { startPooler, type Pooler } from "../../support/store/pooler";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { until } from "../../support/until";

const TIMEOUT_MS = 500;
type Database = SqlEngine["db"];

const STATEMENTS: Readonly<Record<string, (db: Database) => Promise<unknown>>> = {
  write: (db) => sql`insert into busy values (${1})`.execute(db),
  writeInQuery: (db) => sql`with added as (insert into busy values (1) returning n) select * from added`.execute(db),
  transaction: (db) => db.transaction().execute((tx) => sql`insert into busy values (1)`.execute(tx)),
  read: (db) => sql`select * from busy`.execute(db),
  readWithParameter: (db) => sql`select * from busy where n = ${1}`.execute(db),
};

describe("The limits of a PostgreSQL server", () => {
  let server: LocalPostgres;
  let pooler: Pooler;
  let holder: Client;
  let watcher: Client;

  const count = async (rows: string): Promise<number> => (await watcher.query(`select from ${rows}`)).rows.length;
  const waiting = (): Promise<number> => count("pg_stat_activity where wait_event_type = 'Lock'");

  async function whileLocked(step: () => Promise<void>): Promise<void> {
    await holder.query("begin; lock table busy");
    await step().finally(() => holder.query("commit"));
  }

  before(async () => {
    server = await startPostgres();
    pooler = await startPooler(server.url, "transaction");
    holder = new Client(server.url);
    watcher = new Client(server.url);
    await Promise.all([holder.connect(), watcher.connect()]);
    await holder.query("create table busy (n bigint primary key)");
  });
  after(async () => {
    await Promise.all([holder.end(), watcher.end(), pooler.close()]);
    await server.stop();
  });

  for (const route of ["directly", "through a pooler"]) {
    it(`ends each kind of statement that times out ${route}, and never applies it`, async () => {
      const url = route === "directly" ? server.url : pooler.url;
      const engine = openPostgres(url, () => undefined, { queryTimeoutMs: TIMEOUT_MS });
      await whileLocked(async () => {
        const errors = await Promise.all(Object.values(STATEMENTS).map((run) => failure(run(engine.db))));
        expect(new Set(errors.map(({ code }) => code))).to.deep.equal(new Set(["STORE_UNAVAILABLE"]));
        await until("no session waits for the lock", async () => (await waiting()) === 0);
      }).finally(() => engine.close());
      expect(await count("busy")).to.equal(0);
    });
  }

  it("ends a statement of the sequencer's log that nobody waits for any more", async () => {
    const log = new LogDatabase(server.url);
    const stop = new AbortController();
    await whileLocked(async () => {
      const writing = log
        .query("insert into busy values ($1)", [1], () => undefined, stop.signal)
        .catch(() => undefined);
      await until("the statement waits for the lock", async () => (await waiting()) === 1);
      stop.abort();
      await writing;
      await until("no session waits for the lock", async () => (await waiting()) === 0);
    }).finally(() => log.close());
    expect(await count("busy")).to.equal(0);
  });

  it("leaves no timeout or failed transaction in the session, which a pooler may share", async () => {
    const { db, close } = openPostgres(server.url, () => undefined, { connections: 1 });
    try {
      const duplicate = sql`insert into busy values (${2}), (${2})`.execute(db);
      expect(await duplicate.catch((error: unknown) => error)).to.have.property("code", "23505");
      expect((await sql`select ${7}::bigint as n`.execute(db)).rows).to.deep.equal([{ n: 7n }]);
      const setting = sql`select current_setting('statement_timeout') as value`;
      const afterCommit = await db.transaction().execute(async (tx) => {
        await sql`commit and chain`.execute(tx);
        return setting.execute(tx);
      });
      expect(afterCommit.rows).to.deep.equal([{ value: "0" }]);
    } finally {
      await close();
    }
  });

  it("makes doctor warn if the pools of all its databases together exceed max_connections", async () => {
    const other = await server.createDatabase("other");
    const warnings = async (connections: number): Promise<boolean[]> => {
      const findings = await connectionFindings([
        { url: server.url, connections: 90 },
        { url: other, connections },
      ]);
      return findings.map(({ isWarning }) => isWarning === true);
    };
    expect([await warnings(7), await warnings(8)]).to.deep.equal([[false], [true]]);
  });
});
