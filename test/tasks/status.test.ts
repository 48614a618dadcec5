import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { logHistoryOf } from "../../deploy/logHistory";
import { openSession } from "../../tasks/session";
import { showDeployment, type DeploymentStatus } from "../../tasks/status/showDeployment";
import { intercepting } from "../support/endpoints/intercepting";
import { REMOTE_CHAIN, businessParameters, parts } from "../support/scenes/deployment";
import { afresh, deployed, recordingSay, run, running } from "./support";

const DAY = 86_400;

describe("status", () => {
  it("summarizes the home chain, with the results of the tasks that show each part", async () => {
    const { file, deployment } = await afresh(running);
    const before = await run<DeploymentStatus>(file, "status");
    await run(file, "node:pledge", { kind: "cellular" });
    await run(file, "role:call", { function: "setFee", args: "300", from: "1" });
    const status = await run<DeploymentStatus>(file, "status");

    expect(status).to.deep.include({ isHome: true, pauses: [] });
    expect(status.addresses.contracts.Gateway).to.equal(await deployment.gateway.getAddress());
    expect(status.stakes?.nodes?.counts).to.deep.equal({ cellular: 1n, core: 4n });
    const price = await deployment.nodeStaking!.CELLULAR_PRICE();
    expect(status.stakes?.nodes?.staked).to.equal(before.stakes!.nodes!.staked + price);
    expect(status.validators?.operators).to.deep.equal(await run(file, "validator:status"));
    expect(status.lanes).to.deep.equal(await run(file, "qcp:status"));
    expect(status.layer2?.frozen).to.equal(false);
    expect(status.scheduled.calls.map(({ what }) => what)).to.deep.equal(["Marketplace.setFee(bps 300)"]);
  });

  it("lists a paused lane, stopped deposits, every announced halt and a suspended member", async () => {
    const { file, deployment } = await afresh(running);
    const { guardian, multisig } = await parts();
    const { rollup, vault } = deployment.rollup!;
    await deployment.gateway.connect(guardian).pauseLane(REMOTE_CHAIN);
    await vault.connect(guardian).stopDeposits();
    for (const days of [20, 30]) {
      const from = (await time.latest()) + days * DAY;
      const call = await rollup.setMovesHalt.populateTransaction(from, from + DAY);
      await deployment.accessManager.connect(multisig).schedule(call.to, call.data, 0);
      await time.increase(61);
      await multisig.sendTransaction(call);
    }
    await run(file, "council:suspend", { from: "1" });
    const { pauses } = await run<DeploymentStatus>(file, "status");
    expect(pauses.map(({ kind }) => kind)).to.deep.equal(["lane", "deposits", "moves", "moves", "member"]);
  });

  it("summarizes a remote chain, and says that its signer set has expired", async () => {
    const { file } = await deployed(await businessParameters());
    await time.increase(7 * DAY);
    const { lines, ...status } = await recordingSay(() => run<DeploymentStatus>(file, "status", { quiet: false }));
    expect(status).to.deep.include({ isHome: false, stakes: undefined, validators: undefined, layer2: undefined });
    expect(status.signerSet.signers).to.have.lengthOf(4);
    expect(lines.join()).to.contain("EXPIRED");
  });

  it("shows everything else if the RPC endpoint serves no logs, and says that the scheduled calls are unknown", async () => {
    const { file } = await deployed();
    const provider = intercepting(ethers.provider, async (method) => {
      if (method === "eth_getLogs") throw new Error("the method eth_getLogs does not exist/is not available");
      return undefined;
    });
    const lines: string[] = [];
    const session = await openSession(hre, { deployment: file });
    const status = await showDeployment({
      ...session,
      provider,
      history: logHistoryOf(provider),
      say: (line) => void lines.push(line),
    });
    expect(status.lanes).to.have.lengthOf(1);
    expect(status.scheduled.unknown).to.contain("does not serve logs");
    expect(lines.at(-1)).to.contain("UNKNOWN");
  });
});
