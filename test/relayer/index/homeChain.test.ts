import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { ROLES } from "../../../deploy/roles";
import type * as api from "../../../protocol/indexApi";
import { CONTRACTS } from "../../../relayer/index/contracts";
import { ACCESS_MANAGER } from "../../../relayer/index/roleHandlers";
import { REMOTE_CHAIN, deployRunningHome, parts } from "../../support/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/inProcessEndpoint";
import { runIndex, type RunningIndex } from "../../support/runningIndex";

describe("The index of a whole home chain", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let index: RunningIndex;
  let isDead = false;

  before(async () => {
    deployment = await loadFixture(deployRunningHome);
    endpoint = await startInProcessEndpoint((_, result) => {
      if (isDead) throw new Error("secret-key is out of service");
      return result;
    });
    index = await runIndex([
      { name: "home", record: deployment.record, endpoints: [endpoint.url], finality: "latest" },
    ]);
    await index.reached(await ethers.provider.getBlockNumber());
  });
  after(async () => {
    await index.stop();
    await endpoint.stop();
  });

  it("has every log of every deployed contract, and handles only events that exist", async () => {
    const address = Object.values(deployment.record.contracts).map((contract) => contract.address);
    const logs = await ethers.provider.getLogs({ address, fromBlock: 0 });
    const csv = await (await index.request("/events?format=csv")).text();
    expect(csv.trim().split("\r\n")).to.have.length(logs.length + 1);
    expect(deployment.accessManager.interface.format()).to.include.members(ACCESS_MANAGER.format());
    const all = Object.values(CONTRACTS);
    for (const { handlers = {} } of all) {
      for (const name of Object.keys(handlers))
        expect(
          all.some((each) => each.handlers === handlers && each.abi.hasEvent(name)),
          name,
        ).to.equal(true);
    }
  });

  it("lists validators with their deposits, their positions and their spread, and the supply of COS", async () => {
    const { validators, spreads } = await index.until<api.Validators>(
      "/validators",
      (found) => found.validators.length === 4,
    );
    expect(validators[0]).to.include({
      status: "active",
      deposit: `${await deployment.nodeStaking!.CORE_PRICE()}`,
      missed: 0,
    });
    expect(spreads.map(({ parties }) => parties)).to.deep.equal([4, 1, 0, 4, 0]);
    expect(spreads[0]).to.include({ largestBps: 2_500, third: 2, twoThirds: 3 });
    expect(await index.get(`/addresses/${validators[0]?.operator}/positions`)).to.nested.include({
      "rows.length": 1,
      "rows[0].isCore": true,
      "rows[0].isClosed": false,
    });
    expect((await index.get<api.Supply[]>("/tokens"))[0]).to.include({
      symbol: "COS",
      backing: `${await deployment.token!.cos.totalSupply()}`,
      verdict: "balanced",
    });
  });

  it("shows the roles that the deployment gave, and a call while it is scheduled", async () => {
    const { accessManager: manager, gateway } = deployment;
    const { multisig } = await parts();
    const data = gateway.interface.encodeFunctionData("unpauseLane", [REMOTE_CHAIN]);
    await manager.connect(multisig).schedule(gateway, data, 0);
    const [chain] = await index.until<api.Roles[]>(
      "/roles",
      ([first]) => first?.scheduled[0]?.call === "Gateway.unpauseLane",
    );
    expect(chain?.roles.map(({ name, holders }) => [name, holders.length])).to.deep.equal(
      ROLES.map(({ name, holders }) => [name, holders.length]),
    );
    expect(chain?.roles.find(({ name }) => name === "RECOVERY")).to.deep.nested.include({
      "holders[0].delaySeconds": 60,
      functions: ["Gateway.raiseFloor", "Gateway.restoreEpoch", "Gateway.unpauseLane"],
    });
    await manager.connect(multisig).cancel(multisig, gateway, data);
    await index.until<api.Roles[]>("/roles", ([first]) => first?.scheduled.length === 0);
  });

  it("answers with what it has read while its endpoint is dead, and keeps the endpoint's words to itself", async () => {
    isDead = true;
    const body = JSON.stringify({ method: "eth_getBlockByNumber", params: ["latest", false] });
    const answer = await index.request("/chains/31337/rpc", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    expect(answer.status).to.equal(503);
    expect(await answer.text()).not.to.contain("secret-key");
    expect((await index.get<api.Validators>("/validators")).validators).to.have.length(4);
    isDead = false;
    await ethers.provider.send("evm_mine", []);
    await index.reached(await ethers.provider.getBlockNumber());
  });
});
