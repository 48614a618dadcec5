import { expect } from "chai";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { relayerBackupPlan } from "../../../relayer/app/relayerData";
import type { RollupConfig } from "../../../relayer/config/config";
import { backUp, restoreElsewhere } from "../../support/backups";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const snapshotName = (batch: number): string => `${batch}-0x${"ab".repeat(32)}.snapshot`;
const foldersOf = (config: string) => loadConfig(config, {}).rollup as RollupConfig & { readonly snapshots: string };

describe("Relayer backup", () => {
  it("contains the newest layer 2 snapshot, and not the state that can be rebuilt from it", async () => {
    const config = join(temporaryFolder("relayer-data-"), "relayer.yaml");
    const deployment = writeDeploymentFile(31_337, { Rollup: `0x${"dd".repeat(20)}` });
    const settings = {
      operator: "one",
      store: { sqlite: "data/relayer.sqlite" },
      roles: { certifier: true },
      chains: [{ name: "home", deployment, rpcUrls: ["http://127.0.0.1:1"] }],
      signer: { privateKey: `0x${"11".repeat(32)}` },
    };
    writeFileSync(config, stringify(settings));
    const { directory, snapshots } = foldersOf(config);
    for (const folder of [directory, snapshots]) mkdirSync(folder, { recursive: true });
    writeFileSync(join(directory, "state.sqlite"), "state");
    for (const batch of [9, 10]) writeFileSync(join(snapshots, snapshotName(batch)), `snapshot ${batch}`);

    const restored = foldersOf(await restoreElsewhere(await backUp(relayerBackupPlan(config, {}))));
    expect(readdirSync(restored.snapshots)).to.deep.equal([snapshotName(10)]);
    expect(existsSync(restored.directory)).to.equal(false);
  });
});
