import { expect } from "chai";
import { execFile } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { RelayerError } from "../../../runtime/errors";
import { inspectStore } from "../../../relayer/store/inspectStore";
import { migrate } from "../../../relayer/store/migrate";
import { MIGRATIONS } from "../../../relayer/store/migrations";
import { openSqlite } from "../../../runtime/sql/sqlite";
import type { Schema } from "../../../relayer/store/schema";
import { Store } from "../../../relayer/store/store";
import { lockStore } from "../../../relayer/store/storeLock";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LANE } from "../../support/store/storeSamples";
import { failure } from "../../support/refusal";

/** A user without files; root may write everything. */
const NOBODY = 65_534;

interface Ending {
  readonly checks?: number;
  readonly code?: string;
  readonly message?: string;
}

/**
 * Result of a relayer's process that starts on this file. `blocks` (of 512 or 1,024 bytes) limits the size of files
 * that it may write.
 */
async function start(sqlite: string, blocks = "unlimited"): Promise<Ending> {
  const program = [process.execPath, "--import", "tsx", resolve(__dirname, "storeUser.ts"), sqlite];
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {};
  const shell = ["-c", `ulimit -f ${blocks}; exec "$0" "$@"`, ...program];
  const { stdout } = await promisify(execFile)("sh", shell, blocks === "unlimited" ? user : {});
  return JSON.parse(stdout) as Ending;
}

describe("the files of a SQLite store", () => {
  it("fail its check on a disk that takes no more", async () => {
    const sqlite = join(temporaryFolder("store-full-"), "relayer.sqlite");
    await (await Store.open({ sqlite })).close();
    const { checks } = await start(sqlite, "1200");
    expect(checks).to.be.greaterThan(0).and.lessThan(900);
  });

  it("stop a relayer from starting, by name and owner, where another user made them", async () => {
    const folder = temporaryFolder("store-owner-");
    const sqlite = join(folder, "relayer.sqlite");
    const store = await Store.open({ sqlite });
    await store.close();
    for (const name of readdirSync(folder)) chmodSync(join(folder, name), 0o444);
    // Everyone may write the folder: the lock beside the database can be created.
    chmodSync(folder, 0o777);
    const { code, message } = await start(sqlite);
    expect(code).to.equal("FILE_UNUSABLE");
    expect(message)
      .to.include(folder)
      .and.include(`user ${statSync(sqlite).uid},`);
  });

  it("are locked by another process only where another process has the lock", async () => {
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

  describe("looked at by a command", () => {
    it("are not made", async () => {
      const folder = temporaryFolder("store-none-");
      const sqlite = join(folder, "data", "relayer.sqlite");
      expect(await inspectStore({ sqlite })).to.equal("made by the relayer when it starts");
      const store = await Store.openReadOnly({ sqlite });
      expect(await store.lanes.cursor(LANE)).to.equal(undefined);
      await store.close();
      expect(readdirSync(folder)).to.deep.equal([]);
    });

    it("are refused at another version, and stay unchanged", async () => {
      const folder = temporaryFolder("store-old-");
      const sqlite = join(folder, "relayer.sqlite");
      const engine = openSqlite<Schema>(sqlite);
      await migrate(engine, [...MIGRATIONS, { name: "of a later program", statements: [] }]);
      await engine.close();
      const before = readdirSync(folder).map((name) => [name, statSync(join(folder, name)).mtimeMs]);
      expect((await failure(Store.openReadOnly({ sqlite }))).context).to.deep.equal({
        storeVersion: MIGRATIONS.length + 1,
        programVersion: MIGRATIONS.length,
      });
      expect((await failure(inspectStore({ sqlite }))).code).to.equal("STORE_INCOMPATIBLE");
      expect(readdirSync(folder).map((name) => [name, statSync(join(folder, name)).mtimeMs])).to.deep.equal(before);
    });

    it("show what a running relayer has written, and take no write", async () => {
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
