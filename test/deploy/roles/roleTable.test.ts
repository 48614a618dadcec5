import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import type { Deployment } from "../../../deploy/deployment";
import { readRoleTable, type RoleRow } from "../../../deploy/roles/roleTable";
import { GUARDIAN_ROLE, LANE_ADMIN_ROLE, ROLES } from "../../../deploy/roles/roles";
import {
  deployBusiness,
  deployHome,
  deployUnfinishedHome,
  parts,
  testArtifacts,
} from "../../support/scenes/deployment";
import { intercepting } from "../../support/endpoints/intercepting";

const PUBLIC_ROLE = 2n ** 64n - 1n;

async function rowsOf({ parameters, deploymentFile }: Deployment): Promise<readonly RoleRow[]> {
  const table = await readRoleTable({
    provider: ethers.provider,
    artifacts: testArtifacts,
    parameters,
    deploymentFile,
  });
  expect(table.complete).to.equal(true);
  return table.rows;
}

async function differences(deployment: Deployment): Promise<readonly string[]> {
  const found = (await rowsOf(deployment)).filter(({ verdict }) => verdict !== "same");
  return found.map(({ verdict, role, ability, member, delay }) => [verdict, role, ability, member, delay].join(" | "));
}

/** A change of the manager by its admin, with the admin's delay. */
async function administer({ accessManager }: Deployment, data: string): Promise<void> {
  const { multisig } = await parts();
  const target = await accessManager.getAddress();
  const manager = accessManager.connect(multisig);
  await manager.schedule(target, data, 0);
  await time.increase(61);
  await manager.execute(target, data);
}

describe("readRoleTable", () => {
  it("lists each restricted function once per role member with its delay, and finds no differences after a deployment", async () => {
    const deployment = await loadFixture(deployHome);
    const rows = await rowsOf(deployment);
    expect(rows.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
    const { multisig } = deployment.parameters;
    expect(rows).to.deep.include({
      role: "LANE_ADMIN",
      ability: "Gateway.addLane",
      account: multisig,
      member: `${multisig} multisig`,
      delay: "60 s",
      verdict: "same",
    });
    for (const { name, functions, members } of ROLES) {
      for (const [contract, list] of Object.entries(functions)) {
        for (const wanted of list) {
          const found = rows.filter(({ role, ability }) => role === name && ability === `${contract}.${wanted}`);
          expect(found, `${contract}.${wanted}`).to.have.lengthOf(contract === "BridgedItems" ? 0 : members.length);
        }
      }
    }
  });

  it("lists only the functions that exist on a remote chain", async () => {
    const rows = await rowsOf(await loadFixture(deployBusiness));
    expect(rows.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
    expect(rows.map(({ ability }) => ability))
      .to.include("Gateway.restoreEpoch")
      .and.not.include("Marketplace.setFee");
  });

  it("flags the deployer as an extra admin before the handover", async () => {
    const deployment = await loadFixture(deployUnfinishedHome);
    const { deployer } = deployment.deploymentFile;
    const found = await differences(deployment);
    expect(found).to.include(`extra | ADMIN | AccessManager: roles, delays, members | ${deployer} deployer | at once`);
  });

  it("flags an unexpected role member once for each function that it can call", async () => {
    const deployment = await loadFixture(deployHome);
    const { user } = await parts();
    const account = await user.getAddress();
    const { accessManager } = deployment;
    const grant = accessManager.interface.encodeFunctionData("grantRole", [LANE_ADMIN_ROLE, account, 7]);
    await administer(deployment, grant);
    expect(await differences(deployment)).to.deep.equal(
      [
        "Gateway.addLane",
        "Gateway.setFees",
        "Gateway.setLimits",
        "Gateway.setMinGas",
        "ItemLockbox.link",
        "ItemLockbox.raiseLimit",
      ].map((name) => `extra | LANE_ADMIN | ${name} | ${account} | 7 s`),
    );
  });

  it("flags an unknown role that has a member and is assigned to a function", async () => {
    const deployment = await loadFixture(deployHome);
    const { user } = await parts();
    const account = await user.getAddress();
    const { accessManager, gateway } = deployment;
    const selectors = [gateway.interface.getFunction("addLane").selector];
    const encode = accessManager.interface;
    await administer(deployment, encode.encodeFunctionData("grantRole", [77, account, 0]));
    const target = await gateway.getAddress();
    await administer(deployment, encode.encodeFunctionData("setTargetFunctionRole", [target, selectors, 77]));
    const { multisig } = deployment.parameters;
    expect(await differences(deployment)).to.deep.equal([
      `missing | LANE_ADMIN | Gateway.addLane | ${multisig} multisig | 60 s`,
      `extra | role 77 | Gateway.addLane | ${account} | at once`,
    ]);
  });

  it("flags a restricted function that was opened to anyone", async () => {
    const deployment = await loadFixture(deployHome);
    const { accessManager, gateway } = deployment;
    const selectors = [gateway.interface.getFunction("setFees").selector];
    const args = [await gateway.getAddress(), selectors, PUBLIC_ROLE] as const;
    await administer(deployment, accessManager.interface.encodeFunctionData("setTargetFunctionRole", [...args]));
    expect(await differences(deployment)).to.include("extra | PUBLIC | Gateway.setFees | anyone | at once");
  });

  it("flags a changed execution delay, both while the change is pending and after it takes effect", async () => {
    const deployment = await loadFixture(deployHome);
    const { accessManager } = deployment;
    const { multisig } = deployment.parameters;
    // A shorter delay takes effect only after the difference.
    const shorter = accessManager.interface.encodeFunctionData("grantRole", [LANE_ADMIN_ROLE, multisig, 1]);
    await administer(deployment, shorter);
    const { effect } = await accessManager.getAccess(LANE_ADMIN_ROLE, multisig);
    const from = new Date(Number(effect) * 1_000).toISOString();
    const pending = `60 s, 1 s from ${from}, not 60 s`;
    expect(await differences(deployment)).to.include(
      `differs | LANE_ADMIN | Gateway.addLane | ${multisig} multisig | ${pending}`,
    );
    await time.increaseTo(effect);
    expect(await differences(deployment)).to.include(
      `differs | LANE_ADMIN | Gateway.addLane | ${multisig} multisig | 1 s, not 60 s`,
    );
  });

  it("flags the missing permissions of a guardian that renounced its role, including the right to cancel scheduled calls", async () => {
    const deployment = await loadFixture(deployHome);
    const { guardian } = await parts();
    const account = await guardian.getAddress();
    await deployment.accessManager.connect(guardian).renounceRole(GUARDIAN_ROLE, account);
    const found = await differences(deployment);
    expect(found).to.include(`missing | GUARDIAN | Gateway.pauseLane | ${account} guardian | at once`);
    expect(found).to.include(
      `missing | GUARDIAN | AccessManager.cancel, what PARAMETERS scheduled | ${account} guardian | at once`,
    );
  });

  it("finds an unexpected role member a million blocks later, even if the RPC node limits the block range of log queries", async () => {
    const deployment = await loadFixture(deployHome);
    const { user } = await parts();
    const { accessManager, parameters, deploymentFile } = deployment;
    const account = await user.getAddress();
    await administer(deployment, accessManager.interface.encodeFunctionData("grantRole", [GUARDIAN_ROLE, account, 0]));
    await mine(1_100_000);
    const narrow = intercepting(ethers.provider, (method, [filter]) => {
      const { fromBlock, toBlock } = (filter ?? {}) as Readonly<Record<string, string>>;
      if (method === "eth_getLogs" && Number(toBlock) - Number(fromBlock) >= 50_000) {
        throw new Error("exceed maximum block range: 50000");
      }
    });
    const table = await readRoleTable({ provider: narrow, artifacts: testArtifacts, parameters, deploymentFile });
    expect(table.complete).to.equal(true);
    expect(table.rows.some((row) => row.account === account && row.verdict === "extra")).to.equal(true);
  });

  it("marks the table as incomplete if the RPC node does not serve the AccessManager's logs", async () => {
    const { parameters, deploymentFile } = await loadFixture(deployHome);
    const pruned = intercepting(ethers.provider, (method) => {
      if (method === "eth_getLogs") throw new Error("pruned");
    });
    const table = await readRoleTable({ provider: pruned, artifacts: testArtifacts, parameters, deploymentFile });
    expect(table.complete).to.equal(false);
    expect(table.rows.every(({ verdict }) => verdict === "same")).to.equal(true);
  });
});
