import { expect } from "chai";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { loadConfig, type ConfigEnvironment } from "../../../relayer/app/loadConfig";
import { relayerBackupPlan } from "../../../relayer/app/relayerData";
import { configuredSqlite, relayerStoreChoice } from "../../../relayer/app/storeChoice";
import type { RollupConfig } from "../../../relayer/config/config";
import { movedMarker } from "../../../runtime/files/movedData";
import { recordRemoteStores, requireRemoteStores } from "../../../runtime/backup/storeChoice";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { backUp, restoreElsewhere } from "../../support/backups";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { failure } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const snapshotName = (batch: number): string => `${batch}-0x${"ab".repeat(32)}.snapshot`;
const foldersOf = (config: string) => loadConfig(config, {}).rollup as RollupConfig & { readonly snapshots: string };

const FIRST = { DATABASE_URL: "postgres://relayer:hunter2@127.0.0.1:1/first" };
const SECOND = { DATABASE_URL: "postgres://relayer:hunter2@127.0.0.1:1/second" };

function writeConfig(more = {}): string {
  const config = join(temporaryFolder("relayer-data-"), "relayer.yaml");
  const deployment = writeDeploymentFile(31_337, { Rollup: `0x${"dd".repeat(20)}` });
  const settings = {
    operator: "one",
    store: { sqlite: "data/relayer.sqlite" },
    roles: { certifier: true },
    chains: [{ name: "home", deployment, rpcUrls: ["http://127.0.0.1:1"] }],
    signer: { privateKey: `0x${"11".repeat(32)}` },
  };
  writeFileSync(config, stringify({ ...settings, ...more }));
  return config;
}

const choicesOf = (config: string, env: ConfigEnvironment) => [relayerStoreChoice(config, loadConfig(config, env))];
const createSqlite = (config: string) => openSqlite(configuredSqlite(config)).close();
const recordStart = (config: string, env: ConfigEnvironment) =>
  recordRemoteStores(choicesOf(config, env), { warn: () => expect.fail("the store was not recorded") });

/** Checks that a backup fails because of this store, before it connects to any. */
async function expectUnseen(config: string, env: ConfigEnvironment, store: string, localOnly = false): Promise<void> {
  const { code, message, cause } = await failure(backUp(relayerBackupPlan(config, env), { localOnly }));
  expect([code, cause]).to.deep.equal(["BACKUP_FAILED", undefined]);
  expect(message).to.contain(store).and.not.to.contain("hunter2");
}

describe("Relayer backup", () => {
  it("fails without the DATABASE_URL that the relayer last had, even if an old SQLite file exists", async () => {
    for (const store of [{ sqlite: "data/relayer.sqlite" }, undefined, { postgres: SECOND.DATABASE_URL }]) {
      const config = writeConfig({ store });
      await recordStart(config, FIRST);
      for (const env of [{}, SECOND]) await expectUnseen(config, env, "127.0.0.1:1/first");
      await createSqlite(config);
      await expectUnseen(config, {}, "127.0.0.1:1/first");
    }
  });

  it("fails if only the command has a DATABASE_URL, also with --local-only", async () => {
    const config = writeConfig();
    await createSqlite(config);
    for (const localOnly of [false, true]) await expectUnseen(config, FIRST, configuredSqlite(config), localOnly);
  });

  it("fails without a record if the database was moved, or if the relayer has run and has no SQLite file", async () => {
    const moved = writeConfig();
    await createSqlite(moved);
    writeFileSync(movedMarker(configuredSqlite(moved)), "to PostgreSQL");
    const used = writeConfig();
    mkdirSync(foldersOf(used).directory, { recursive: true });
    writeFileSync(join(foldersOf(used).directory, "state.sqlite"), "state");
    for (const config of [moved, used]) await expectUnseen(config, {}, configuredSqlite(config));
  });

  it("restores the record of the database, so that the relayer does not start on an empty SQLite file", async () => {
    for (const sqlite of ["data/relayer.sqlite", join(temporaryFolder("disk-"), "relayer.sqlite")]) {
      const config = writeConfig({ store: { sqlite } });
      await recordStart(config, FIRST);
      const restored = await restoreElsewhere(await backUp(relayerBackupPlan(config, {}), { localOnly: true }));
      expect(() => requireRemoteStores(choicesOf(restored, {})))
        .to.throw()
        .with.property("code", "DATA_MOVED");
      expect(() => requireRemoteStores(choicesOf(restored, SECOND))).not.to.throw();
    }
  });

  it("contains the newest layer 2 snapshot, and not the state that can be rebuilt from it", async () => {
    const config = writeConfig();
    await createSqlite(config);
    const { directory, snapshots } = foldersOf(config);
    for (const folder of [directory, snapshots]) mkdirSync(folder, { recursive: true });
    writeFileSync(join(directory, "state.sqlite"), "state");
    for (const batch of [9, 10]) writeFileSync(join(snapshots, snapshotName(batch)), `snapshot ${batch}`);

    const restored = foldersOf(await restoreElsewhere(await backUp(relayerBackupPlan(config, {}))));
    expect(readdirSync(restored.snapshots)).to.deep.equal([snapshotName(10)]);
    expect(existsSync(restored.directory)).to.equal(false);
  });
});
