import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { stringify } from "yaml";
import { fileDeploymentStore, type DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { networkSettings } from "../../../deploy/networkFile";
import type { Environment } from "../../../deploy/parameters/environment";
import { Problems } from "../../../deploy/parameters/problems";
import { markAsRehearsal } from "../../../deploy/rehearsal";
import { checkEnvironment } from "../../../tasks/deployment/checkEnvironment";
import { namedWallet } from "../../support/namedWallet";
import { deployHome } from "../../support/scenes/deployment";
import { temporaryFolder } from "../../support/temporaryFolder";

const account = (name: string): string => namedWallet(name).address;
const OPERATORS = ["a", "b"].map(account);
const TEMPLATE = { MIN_SIGNERS: "4", GUARDIAN: "", TREASURY: "" };
const REVIEWED = { ...TEMPLATE, GUARDIAN: account("guardian"), COS_START: "1800000000", GENESIS_OPERATORS: OPERATORS };
const STALE = { GUARDIAN: account("a rehearsal's guardian"), COS_START: "1700000000", MIN_SIGNERS: "5" };

interface Situation {
  readonly chainId?: bigint;
  readonly values?: object;
  readonly deploymentFile?: DeploymentFile;
}

async function rejected(environment: Environment, situation: Situation = {}): Promise<readonly string[]> {
  const { chainId = 56n, values = REVIEWED, deploymentFile } = situation;
  const folder = temporaryFolder("network-");
  writeFileSync(join(folder, "live.yaml"), stringify(values));
  const deploymentPath = join(folder, "live.json");
  if (deploymentFile !== undefined) await fileDeploymentStore(deploymentPath).save(deploymentFile);
  const chain = { live: true, network: "live", chainId, deploymentPath, provider: ethers.provider };
  const problems = new Problems();
  await checkEnvironment(chain, networkSettings("live", environment, folder), problems.invalid);
  return problems.keys;
}

describe("checkEnvironment", () => {
  let deployed: DeploymentFile;
  before(async () => {
    deployed = (await deployHome()).deploymentFile;
  });

  it("rejects each variable that contradicts a reviewed file, on the mainnet and on the testnet", async () => {
    expect(await rejected(STALE)).to.have.members(Object.keys(STALE));
    expect(await rejected(STALE, { chainId: 97n })).to.have.members(Object.keys(STALE));
  });

  it("accepts a variable that fills an empty value, or that spells the file's value differently", async () => {
    const same = { GUARDIAN: REVIEWED.GUARDIAN.toLowerCase(), GENESIS_OPERATORS: OPERATORS.join(", ") };
    expect(await rejected({ ...same, TREASURY: account("treasury") })).to.deep.equal([]);
  });

  it("lets variables replace the defaults of a file that nobody has filled in, but only on a test chain", async () => {
    expect(await rejected(STALE, { values: TEMPLATE, chainId: 97n })).to.deep.equal([]);
    expect(await rejected(STALE, { values: TEMPLATE })).to.deep.equal(["MIN_SIGNERS"]);
  });

  it("rejects only other role members once contracts exist, and nothing after the handover", async () => {
    expect(await rejected(STALE, { deploymentFile: { ...deployed, handedOver: false } })).to.deep.equal(["GUARDIAN"]);
    expect(await rejected(STALE, { deploymentFile: deployed })).to.deep.equal([]);
  });

  it("accepts a rehearsal's variables on the rehearsal's chain", async () => {
    const snapshot = await takeSnapshot();
    await markAsRehearsal((method, params) => ethers.provider.send(method, params));
    expect(await rejected(STALE, { chainId: 97n }).finally(() => snapshot.restore())).to.deep.equal([]);
  });
});
