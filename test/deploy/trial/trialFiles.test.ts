import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import { ethers } from "hardhat";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { deriveTrialAccounts, loadTrialAccounts } from "../../../deploy/trial/trialAccounts";
import { loadTrialDeployment, requireOwnDeployment } from "../../../deploy/trial/trialDeployment";
import { trialPaths, type TrialPaths } from "../../../deploy/trial/trialNetwork";
import { rejection, thrownBy } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("The error for a trial's missing or damaged file", () => {
  let paths: TrialPaths;
  beforeEach(() => {
    paths = trialPaths({ TRIAL_ROOT: temporaryFolder("trial-") });
    for (const file of [paths.keystore, paths.deployment]) mkdirSync(dirname(file), { recursive: true });
  });
  const keyError = async (): Promise<string> => (await rejection(loadTrialAccounts(paths, ethers.provider))).message;

  it("says to delete the deployment file if its key is gone, because deploying again would fail too", async () => {
    writeFileSync(paths.deployment, "{}");
    expect(await keyError()).to.contain(`delete ${paths.deployment}`);
  });

  it("says how to start again if the keystore was only half written", async () => {
    for (const file of [paths.keystore, paths.passwordFile]) writeFileSync(file, "", { mode: 0o600 });
    expect(await keyError()).to.contain("move both files");
  });

  it("says to end the trial if the deployment file is damaged, because Git has no copy of it", async () => {
    writeFileSync(paths.deployment, "{");
    expect((await rejection(loadTrialDeployment(paths))).message).to.contain("end --to");
  });

  it("names the deployer if the deployment file belongs to another key", () => {
    const accounts = deriveTrialAccounts(Wallet.createRandom().privateKey);
    const file = { deployer: Wallet.createRandom().address } as DeploymentFile;
    expect(thrownBy(() => requireOwnDeployment(paths, file, accounts)).message).to.contain(file.deployer);
  });
});
