import { expect } from "chai";
import { sql } from "kysely";
import { Client } from "pg";
import { LogDatabase } from "../../../relayer/layer2/sequencer/storage/postgres/logDatabase";
import { openPostgres } from "../../../runtime/sql/postgres";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { failure } from "../../support/expectError";
import { TcpProxy } from "../../support/failover/tcpProxy";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { until } from "../../support/until";

/** The sessions of the old server are read-only, as those of a demoted primary are. */
const READ_ONLY = { "postgresql.auto.conf": "default_transaction_read_only = on" };
const WRITE = "select lo_create(0)";

describe("PostgreSQL connections after a switchover in which the old server stays up", () => {
  let servers: readonly LocalPostgres[];
  let oldUrl: URL;
  let newUrl: URL;
  let target: URL;
  let address: TcpProxy;
  let url: string;
  let engine: SqlEngine | undefined;

  before(async () => {
    const current = await startPostgres();
    const old = await startPostgres(READ_ONLY);
    servers = [current, old];
    newUrl = new URL(current.url);
    oldUrl = new URL(old.url);
  });

  beforeEach(async () => {
    target = oldUrl;
    address = await TcpProxy.start(() => Number(target.port));
    url = oldUrl.href.replace(oldUrl.port, `${address.port}`);
  });

  afterEach(async () => {
    await engine?.close();
    engine = undefined;
    await address.close();
  });

  after(() => Promise.all(servers.map((server) => server.stop())));

  /** Opens four connections to the old server, and then lets new connections reach the new one. */
  async function switchOver(limits = {}): Promise<SqlEngine> {
    const opened = openPostgres(url, () => undefined, limits);
    engine = opened;
    await Promise.all([1, 2, 3, 4].map(() => sql`select 1`.execute(opened.db)));
    target = newUrl;
    return opened;
  }

  async function listenersAt(server: URL): Promise<number> {
    const client = new Client(server.href);
    await client.connect();
    const listeners =
      "select from pg_stat_activity where application_name = 'relayer notifier' and query like 'listen%'";
    return (await client.query(listeners).finally(() => client.end())).rows.length;
  }

  it("fail only one write, although several of them lead to the read-only server", async () => {
    const { db } = await switchOver();
    expect((await failure(sql.raw(WRITE).execute(db))).code).to.equal("STORE_UNAVAILABLE");
    await Promise.all([1, 2, 3, 4].map(() => sql.raw(WRITE).execute(db)));
  });

  it("fail only one transaction, which reports the outage instead of its rollback", async () => {
    const { db } = await switchOver();
    const write = () => db.transaction().execute((tx) => sql.raw(WRITE).execute(tx));
    expect((await failure(write())).cause).to.have.property("code", "25006");
    await write();
  });

  it("stay in use after an error that the statement has caused", async () => {
    const { db } = await switchOver();
    await sql`select 1 / 0`.execute(db).catch(() => undefined);
    expect((await sql`show port`.execute(db)).rows).to.deep.equal([{ port: oldUrl.port }]);
  });

  it("reach the new server when their lifetime ends, although reads never fail", async () => {
    const { db } = await switchOver({ lifetimeMs: 100 });
    const port = async () => (await sql<{ port: string }>`show port`.execute(db)).rows[0]?.port;
    await until("a read reaches the new server", async () => (await port()) === newUrl.port);
  });

  for (const [condition, lifetimeMs] of [
    ["another connection has shown the outage", undefined],
    ["the listening connection's lifetime ends", 300],
  ] as const) {
    it(`listen at the new server once ${condition}`, async () => {
      engine = openPostgres(url, () => undefined, { lifetimeMs });
      const { db } = engine;
      // The listener's test notification occupies one connection, and the write needs another one to the old server.
      await Promise.all([1, 2].map(() => sql`select 1`.execute(db)));
      engine.notifier?.listen(() => undefined);
      await until("the old server has a listener", async () => (await listenersAt(oldUrl)) === 1);
      target = newUrl;
      if (lifetimeMs === undefined) await failure(sql.raw(WRITE).execute(db));
      await until("the new server has a listener", async () => (await listenersAt(newUrl)) === 1);
      await until("the old server has no listener", async () => (await listenersAt(oldUrl)) === 0);
    });
  }

  it("repeat a write to the sequencer's log only once", async () => {
    const log = new LogDatabase(url);
    const errors: unknown[] = [];
    const query = (text: string) => log.query(text, [], (error) => errors.push(error), new AbortController().signal);
    try {
      await Promise.all([1, 2, 3].map(() => query("select 1")));
      target = newUrl;
      await query(WRITE);
      expect(errors).to.have.length(1);
    } finally {
      log.close();
    }
  });
});
