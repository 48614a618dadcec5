import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, ZeroHash, parseEther } from "ethers";
import { ethers } from "hardhat";
import { requireReleasedBuild } from "../../deploy/build/releasedBuild";
import type { ArtifactSource } from "../../deploy/contracts";
import { deployChain } from "../../deploy/deployment";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { COUNCIL_ACCESS_MANAGER } from "../../protocol/abi/councilAccessManager";
import { GATEWAY } from "../../protocol/abi/gateway";
import { MARKETPLACE } from "../../protocol/abi/marketplace";
import { STAKE_GOVERNOR } from "../../protocol/abi/stakeGovernor";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import type { NodeResult } from "../../tasks/node/pledge";
import { isEmergencyCall } from "../../tasks/safetyCalls";
import { rejection } from "../support/expectError";
import { useCodeOf2, useUnknownCode } from "../support/otherReleases";
import { optionsFor, startValidators, testArtifacts } from "../support/scenes/deployment";
import { errorMessageOf, deployed, run } from "./support";

const STAKER = { from: "9" };
const GUARDIAN = { from: "2" };

/** Returns the message of a task that has failed without sending anything. */
async function refusal(file: string, name: string, args: object): Promise<string> {
  const block = await ethers.provider.getBlockNumber();
  const message = await errorMessageOf(run(file, name, args));
  expect(await ethers.provider.getBlockNumber()).to.equal(block);
  return message;
}

describe("Tasks on contracts of another release", () => {
  it("refuse to stake in a pool of 2.0.0, but withdraw a stake from it", async () => {
    const { deployment, file } = await deployed();
    const stake = { kind: "cellular", rewardsUntil: "0", ...STAKER };
    const { position, end } = await run<NodeResult>(file, "node:pledge", stake);
    await useCodeOf2("NodeStaking", deployment.deploymentFile);
    expect(await refusal(file, "node:pledge", stake)).to.match(/NodeStaking.*release 2\.0\.0/);

    await time.increaseTo(end);
    const to = Wallet.createRandom().address;
    await run(file, "node:withdraw", { position: `${position}`, to, ...STAKER });
    expect(await ethers.provider.getBalance(to)).to.equal(parseEther("1"));
  });

  it("send to a contract of this release, whatever code the contracts have that they do not use", async () => {
    const { deployment, file } = await deployed();
    await useUnknownCode("Rollup", deployment.deploymentFile);
    await run(file, "node:pledge", { kind: "cellular", rewardsUntil: "0", ...STAKER });
    expect(await deployment.nodeStaking?.totalPrincipal()).to.equal(parseEther("1"));
    expect(await refusal(file, "layer2:bond", STAKER)).to.contain("The Rollup contract");
  });

  it("pause a lane and show its status on any code, but neither send nor print any other call", async () => {
    const { deployment, file } = await deployed();
    await useCodeOf2("Gateway", deployment.deploymentFile);
    await useUnknownCode("AccessManager", deployment.deploymentFile);
    const lane = { contract: "Gateway", args: "56" };
    await run(file, "role:call", { ...lane, function: "pauseLane", ...GUARDIAN });
    expect((await deployment.gateway.laneState(56)).paused).to.equal(true);
    await run(file, "qcp:status");
    for (const from of ["1", "9"]) {
      expect(await refusal(file, "role:call", { ...lane, function: "unpauseLane", from })).to.contain(
        "The AccessManager contract",
      );
    }
  });

  it("treat a scheduled call as an emergency call only if its own call is one", () => {
    const target = Wallet.createRandom().address;
    const scheduled = (data: string): string =>
      COUNCIL_ACCESS_MANAGER.encodeFunctionData("schedule", [target, data, 0]);
    expect(isEmergencyCall(scheduled(GATEWAY.encodeFunctionData("pauseAll")))).to.equal(true);
    expect(isEmergencyCall(scheduled(GATEWAY.encodeFunctionData("unpauseLane", [56])))).to.equal(false);
  });

  it("treat the cancellation of a proposal or an order as an emergency call", () => {
    expect(isEmergencyCall(STAKE_GOVERNOR.encodeFunctionData("cancel", [[], [], [], ZeroHash]))).to.equal(true);
    expect(isEmergencyCall(MARKETPLACE.encodeFunctionData("cancel", [[]]))).to.equal(true);
  });

  it("show the lanes if the registry lacks a function that is newer than 2.0.0", async () => {
    const { deployment, file } = await deployed();
    await startValidators(deployment);
    const expected = await run<readonly unknown[]>(file, "qcp:status");
    expect(expected).not.to.have.length(0);
    const address = `${deployment.deploymentFile.contracts.ValidatorRegistry?.address}`;
    const selector = VALIDATOR_REGISTRY.getFunction("isAccountable").selector.slice(2);
    await setCode(address, (await ethers.provider.getCode(address)).replace(`63${selector}14`, "630000000014"));
    await expect(deployment.validatorRegistry?.isAccountable(1)).to.be.reverted;
    expect(await run(file, "qcp:status")).to.deep.equal(expected);
  });

  it("name the contract if a task that only reads cannot decode its response", async () => {
    const { deployment, file } = await deployed();
    await setCode(`${deployment.deploymentFile.contracts.Rollup?.address}`, "0x00");
    expect(await refusal(file, "layer2:status", {})).to.contain("The Rollup contract");
  });

  it("do not resume a deployment of 2.0.0", async () => {
    const { deployment, file } = await deployed();
    await useCodeOf2("Gateway", deployment.deploymentFile);
    const options = { ...(await optionsFor(deployment.parameters)), deploymentStore: fileDeploymentStore(file) };
    expect((await rejection(deployChain(options))).message).to.match(/Gateway.*release 2\.0\.0/);
  });

  it("deploy only the released code on a live network", async () => {
    await requireReleasedBuild(testArtifacts);
    const edited: ArtifactSource = async (name) => {
      const artifact = await testArtifacts(name);
      return name === "QSC" ? { ...artifact, deployedBytecode: `${artifact.deployedBytecode}00` } : artifact;
    };
    expect((await rejection(requireReleasedBuild(edited))).message).to.contain(": QSC.");
  });
});
