import { expect } from "chai";
import { sql } from "kysely";
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { RelayerError } from "../../../runtime/errors";
import { inspectStore } from "../../../relayer/store/inspectStore";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import { migrate } from "../../../runtime/sql/migrate";
import { MIGRATIONS } from "../../../relayer/store/migrations";
import { openSqlite } from "../../../runtime/sql/sqlite";
import type { Schema } from "../../../relayer/store/schema";
import { Store } from "../../../relayer/store/store";
import { lockStore } from "../../../relayer/store/storeLock";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LANE } from "../../support/store/storeSamples";
import { failure } from "../../support/expectError";

describe("Relayer Store: SQLite files", () => {
  it("throws STORE_LOCKED if the lock is held, and FILE_UNUSABLE if the lock file is damaged", async () => {
    const sqlite = join(temporaryFolder("store-lock-"), "relayer.sqlite");
    const lock = lockStore({ sqlite });
    expect(() => lockStore({ sqlite }))
      .to.throw(RelayerError)
      .with.property("code", "STORE_LOCKED");
    lock?.release();
    writeFileSync(`${sqlite}.lock`, "damaged".repeat(1_000));
    expect(() => lockStore({ sqlite }))
      .to.throw(RelayerError)
      .with.property("code", "FILE_UNUSABLE");
  });

  it("uses WAL mode with synchronous=FULL, so that every commit is flushed to disk [STORE-2] [STORE-5]", async () => {
    const store = await Store.open({ sqlite: join(temporaryFolder("store-pragmas-"), "relayer.sqlite") });
    const settings = sql`select * from pragma_journal_mode, pragma_synchronous, pragma_foreign_keys`;
    const { rows } = await settings.execute(store.engine.db);
    await store.close();
    // SQLite reports `synchronous = FULL` as 2.
    expect(rows).to.deep.equal([{ journal_mode: "wal", synchronous: 2n, foreign_keys: 1n }]);
  });

  it("keeps a newly created folder if the power fails after the store is opened [STORE-2] [STORE-5]", () =>
    expectToSurvivePowerLoss({
      initial: false,
      // SQLite flushes its own files, which the simulation cannot see.
      ignored: /^relayer\.sqlite/,
      async run(disk) {
        const sqlite = join(disk.root, "data/store/relayer.sqlite");
        const store = await disk.change(true, () => Store.open({ sqlite }, undefined, { fs: disk }));
        await store.close();
      },
      recover: async (root) => existsSync(join(root, "data/store")),
    }));

  describe("read-only access from CLI commands", () => {
    it("creates no files if the database does not exist yet", async () => {
      const folder = temporaryFolder("store-none-");
      const sqlite = join(folder, "data", "relayer.sqlite");
      expect(await inspectStore({ sqlite })).to.equal("will be created when the relayer starts");
      const store = await Store.openReadOnly({ sqlite });
      expect(await store.lanes.cursor(LANE)).to.equal(undefined);
      await store.close();
      expect(readdirSync(folder)).to.deep.equal([]);
    });

    it("throws DATA_TOO_NEW for a database from a newer version, and leaves it unchanged", async () => {
      const folder = temporaryFolder("store-old-");
      const sqlite = join(folder, "relayer.sqlite");
      const engine = openSqlite<Schema>(sqlite);
      await migrate(engine, {
        ...STORE_SCHEMA,
        migrations: [...MIGRATIONS, { name: "of a later program", statements: [] }],
      });
      await engine.close();
      const before = readdirSync(folder).map((name) => [name, statSync(join(folder, name)).mtimeMs]);
      expect((await failure(Store.openReadOnly({ sqlite }))).context).to.deep.equal({
        found: MIGRATIONS.length + 1,
        supported: MIGRATIONS.length,
      });
      expect((await failure(inspectStore({ sqlite }))).code).to.equal("DATA_TOO_NEW");
      expect(readdirSync(folder).map((name) => [name, statSync(join(folder, name)).mtimeMs])).to.deep.equal(before);
    });

    it("reads a running relayer's data, and rejects writes", async () => {
      const folder = temporaryFolder("store-running-");
      const sqlite = join(folder, "relayer.sqlite");
      mkdirSync(folder, { recursive: true });
      const running = await Store.open({ sqlite });
      await running.blocks.record(LANE, { cursor: 7n, messages: [], results: [], header: undefined });
      const store = await Store.openReadOnly({ sqlite });
      expect(await store.lanes.cursor(LANE)).to.equal(7n);
      expect(
        await store.check().then(
          () => "written",
          () => "refused",
        ),
      ).to.equal("refused");
      await store.close();
      await running.close();
    });
  });
});
