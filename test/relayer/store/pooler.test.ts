import { expect } from "chai";
import { sql } from "kysely";
import { openPostgres } from "../../../runtime/sql/postgres";
import { Store } from "../../../relayer/store/store";
import { startPooler, type Pooler } from "../../support/store/pooler";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { LANE } from "../../support/store/storeSamples";
import { until } from "../../support/until";

describe("Relayer Store: PostgreSQL behind a connection pooler", () => {
  let server: LocalPostgres;
  let pooler: Pooler;

  before(async () => {
    server = await startPostgres();
  });
  after(() => server.stop());
  afterEach(() => pooler.close());

  for (const mode of ["session", "transaction"] as const) {
    it(`opens and writes through a pooler in ${mode} mode`, async () => {
      pooler = await startPooler(await server.createDatabase(`by_${mode}`), mode);
      const store = await Store.open({ postgres: pooler.url });
      await store.blocks.record(LANE, { cursor: 7n, messages: [], results: [], header: undefined });
      expect(await store.lanes.cursor(LANE)).to.equal(7n);
      await store.close();
    });
  }

  it("rolls back a transaction that stays idle beyond the timeout", async () => {
    pooler = await startPooler(await server.createDatabase("forgotten"), "transaction");
    const engine = openPostgres(pooler.url, () => undefined, { idleTransactionMs: 100 });
    const forgotten = engine.db.transaction().execute(async (tx) => {
      await sql`select 1`.execute(tx);
      await until(
        "no session is idle in a transaction",
        async () =>
          (await sql`select 1 from pg_stat_activity where state = 'idle in transaction'`.execute(engine.db)).rows
            .length === 0,
      );
      await sql`select 1`.execute(tx);
    });
    expect(await forgotten.catch(() => "rolled back")).to.equal("rolled back");
    await engine.close();
  });

  it("reports that it needs a direct connection if the pooler drops notifications", async () => {
    pooler = await startPooler(await server.createDatabase("unheard"), "transaction");
    const faults: string[] = [];
    const store = await Store.open({ postgres: pooler.url }, ({ message }) => faults.push(message));
    await until("the store reports a fault", () => faults.length > 0);
    expect(faults).to.have.length(1);
    expect(faults[0]).to.include("directly");
    await store.close();
  });
});
