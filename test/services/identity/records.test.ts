import { expect } from "chai";
import { CompiledQuery, SqliteQueryCompiler } from "kysely";
import { migrate } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine, StoreLocation } from "../../../runtime/sql/sqlEngine";
import { IDENTITY_SCHEMA, Records, type IdentityTables } from "../../../services/identity/records";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";

const CLOCK = { now: () => 0 };

describe("Identity Records: removing records", () => {
  let server: LocalPostgres;
  let engine: SqlEngine<IdentityTables>;

  before(async () => {
    server = await startPostgres();
  });
  afterEach(() => engine.close());
  after(() => server?.stop());

  async function open(location: StoreLocation): Promise<void> {
    engine = openEngine(location, () => undefined);
    await migrate(engine, IDENTITY_SCHEMA);
  }

  for (const kind of ["sqlite", "postgres"] as const) {
    for (const by of ["id", "login"] as const) {
      it(`removes by ${by} only the records of its own origin and kind (${kind})`, async () => {
        await open(kind === "sqlite" ? { sqlite: ":memory:" } : { postgres: await server.createDatabase(`by_${by}`) });
        const own = new Records(engine.db, "own", CLOCK);
        const other = new Records(engine.db, "other", CLOCK);
        await own.put("Token", "a", {}, { seconds: 1, login: "a" });
        await own.put("Token", "b", {}, { seconds: 1, login: "b" });
        await own.put("Code", "a", {}, { seconds: 1, login: "a" });
        await other.put("Token", "a", {}, { seconds: 1, login: "a" });
        await own.remove("Token", by, "a");
        const rows = await engine.db.selectFrom("identity_records").select(["origin", "kind", "id"]).execute();
        expect(rows).to.have.deep.members([
          { origin: "own", kind: "Token", id: "b" },
          { origin: "own", kind: "Code", id: "a" },
          { origin: "other", kind: "Token", id: "a" },
        ]);
      });
    }
  }

  for (const by of ["id", "login"] as const) {
    it(`finds the records by an index of their ${by} in SQLite`, async () => {
      await open({ sqlite: ":memory:" });
      const queries: CompiledQuery[] = [];
      const recording = engine.db.withPlugin({
        transformQuery: ({ node, queryId }) => {
          queries.push(new SqliteQueryCompiler().compileQuery(node, queryId));
          return node;
        },
        transformResult: async ({ result }) => result,
      });
      await new Records(recording, "own", CLOCK).remove("Token", by, "a");
      const { sql, parameters } = queries[0]!;
      const explain = CompiledQuery.raw(`explain query plan ${sql}`, [...parameters]);
      const { rows } = await engine.db.executeQuery<{ detail: string }>(explain);
      expect(rows[0]?.detail).to.contain(`${by}=?)`);
    });
  }
});
