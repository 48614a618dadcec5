import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { keccak256 } from "ethers";
import hre, { ethers } from "hardhat";
import { buildCompilations } from "../../../deploy/build/compilation";
import { lockboxName, planLockbox } from "../../../deploy/deploymentFile/lockboxes";
import { subjectsOf } from "../../../deploy/publish/publishSources";
import {
  serializeArgs,
  type DeploymentFile,
  type LockboxDeployment,
} from "../../../deploy/deploymentFile/deploymentFile";
import { verifyState } from "../../../deploy/verify/verifyState";
import type { HostileERC20Mock, Lockbox } from "../../../typechain-types";
import { REMOTE_CHAIN, REMOTE_GATEWAY, deployBusiness, parts, testArtifacts } from "../../support/scenes/deployment";
import { at } from "../../support/contracts/qsc";
import type { Deployment } from "../../../deploy/deployment";

interface Locking {
  readonly deployment: Deployment;
  readonly token: HostileERC20Mock;
  readonly lockbox: Lockbox;
  readonly recorded: LockboxDeployment;
}

/** A token whose holder has locked 10. */
async function locking(): Promise<Locking> {
  const deployment = await deployBusiness();
  const { deployer } = await parts();
  const admin = await deployer.getAddress();
  const token = await ethers.deployContract("HostileERC20Mock");
  const inbound = { capacity: 100n, window: 60n };
  const terms = {
    token: await token.getAddress(),
    gateway: await deployment.gateway.getAddress(),
    roles: { admin, adminDelay: 60n, pauser: admin, linker: admin },
    links: [{ chainId: REMOTE_CHAIN, counterpart: REMOTE_GATEWAY, inbound }],
  };
  const { address, args, call } = await planLockbox(terms, testArtifacts);
  await deployer.sendTransaction(call);
  const lockbox = await ethers.getContractAt("Lockbox", address);
  await token.mint(admin, 10n);
  await token.approve(address, 10n);
  await lockbox.qcpExchange(at(REMOTE_CHAIN, { address: admin }), 10n);
  const recorded = {
    symbol: "HOST",
    address,
    block: await ethers.provider.getBlockNumber(),
    args: serializeArgs(args) as LockboxDeployment["args"],
    codeHash: keccak256(await ethers.provider.getCode(address)),
  };
  return { deployment, token, lockbox, recorded };
}

/** Subjects that differ, without the lockbox's name, and what was found. */
async function differences(
  { parameters, deploymentFile }: Deployment,
  lockbox: LockboxDeployment,
): Promise<readonly (readonly [string, string])[]> {
  const findings = await verifyState({
    provider: ethers.provider,
    artifacts: testArtifacts,
    compilations: buildCompilations(hre.config.paths.artifacts),
    parameters,
    deploymentFile: { ...deploymentFile, lockboxes: [lockbox] },
  });
  const name = `${lockboxName(lockbox)} `;
  return findings
    .filter(({ verdict }) => verdict !== "same")
    .map(({ subject, found }) => [subject.replace(name, ""), found] as const);
}

describe("Deployment verification: lockboxes", () => {
  it("reports no difference for a recorded lockbox, even after its inbound limit changes", async () => {
    const { deployment, lockbox, recorded } = await loadFixture(locking);
    expect(await differences(deployment, recorded)).to.deep.equal([]);
    await lockbox.setInboundLimit(REMOTE_CHAIN, { capacity: 1n, window: 60n });
    expect(await differences(deployment, recorded)).to.deep.equal([]);
  });

  it("reports a lockbox that is paused or holds fewer tokens than it has locked", async () => {
    const { deployment, token, lockbox, recorded } = await loadFixture(locking);
    await token.burn(lockbox, 1n);
    await lockbox.pause();
    expect(await differences(deployment, recorded)).to.deep.equal([
      ["paused", "true"],
      ["has what it locked", "0.000000000000000009 HOST"],
    ]);
  });

  it("reports a lockbox whose token or counterpart differs from the deployment file, or that has no code", async () => {
    const { deployment, lockbox, recorded } = await loadFixture(locking);
    const [token, gateway, roles, [link]] = recorded.args;
    if (link === undefined) throw new Error("no link");
    const links = [{ ...link, counterpart: token }];
    const other = await differences(deployment, { ...recorded, args: [token, gateway, roles, links] });
    expect(other).to.deep.equal([["address", await lockbox.getAddress()]]);
    const another = await ethers.deployContract("HostileERC20Mock");
    const swapped = await differences(deployment, {
      ...recorded,
      args: [await another.getAddress(), gateway, roles, [link]],
    });
    expect(swapped.map(([subject]) => subject)).to.deep.equal(["address", "TOKEN", "has what it locked"]);
    const gone = await differences(deployment, { ...recorded, address: REMOTE_GATEWAY });
    expect(gone.map(([subject]) => subject)).to.deep.equal(["code", "address", "code as recorded"]);
  });

  it("includes lockboxes among the contracts whose sources are published to the block explorer", async () => {
    const { deployment, recorded } = await loadFixture(locking);
    const deploymentFile: DeploymentFile = { ...deployment.deploymentFile, lockboxes: [recorded] };
    const { address, args } = recorded;
    expect(subjectsOf(deploymentFile).at(-1)).to.deep.equal({
      name: lockboxName(recorded),
      contract: "Lockbox",
      address,
      args,
    });
  });
});
