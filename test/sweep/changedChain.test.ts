import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { connectContracts } from "../../deploy/deploymentFile/deployedContracts";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { PARAMETERS_ROLE } from "../../deploy/roles/roles";
import { nodeOf } from "../../protocol/names";
import { buyName } from "../support/scenes/buyName";
import { testArtifacts } from "../support/scenes/deployment";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorMessageOf, run } from "../tasks/support";
import { Chain } from "./harness/chain";
import { readFiles } from "./harness/files";
import { Interrupter } from "./harness/interrupter";
import type { Point } from "./harness/points";
import { interceptGlobals } from "./harness/program";
import { titleOf, type Scenario } from "./harness/scenario";
import { useStateFolder } from "./harness/sweep";
import { DECLARING } from "./scenarios/apps/distribution";
import { ATTESTING_CREDIT } from "./scenarios/apps/eas";
import { echoing } from "./scenarios/apps/echo";
import { SCHEDULING_HANDOVER } from "./scenarios/apps/governance";
import { bridging } from "./scenarios/apps/items";
import { REGISTERING } from "./scenarios/apps/people";
import type { SecondChain } from "./scenarios/apps/secondChain";
import { CORRECTING_PRICE, SELLING_TOKEN } from "./scenarios/apps/swap";
import { AS_MULTISIG, DAY, OTHER, SENDER } from "./scenarios/home";
import { SCENARIOS } from "./scenarios/all";

const scenarioOf = (title: string): Scenario => SCENARIOS.find((each) => titleOf(each) === title)!;

describe("A task that is run again after the chain has changed", () => {
  let cleanup: AsyncDisposableStack;
  beforeEach(() => {
    cleanup = new AsyncDisposableStack();
  });
  afterEach(() => cleanup.disposeAsync());

  /** Runs a scenario's command, and kills it once the given number of its transactions are mined. */
  async function stopAfter(scenario: Scenario, transactions: number) {
    const folder = temporaryFolder("changed-");
    const stateFolder = temporaryFolder("changed-state-");
    cleanup.use(useStateFolder(stateFolder));
    const job = await scenario.prepare(folder);
    cleanup.defer(() => job.close?.());
    const chain = cleanup.use(await Chain.start());
    cleanup.use(interceptGlobals());
    const point: Point = { name: "eth_sendRawTransaction", occurrence: transactions, fault: "stop", moment: "after" };
    await new Interrupter(job, chain, point).run();
    expect(await chain.transactions()).to.have.length(transactions);
    const file = join(folder, "deployment.json");
    const deploymentFile = await fileDeploymentStore(file).load();
    return {
      chain,
      folder,
      contracts: await connectContracts(deploymentFile!, ethers.provider, testArtifacts),
      run: (task: string, args: object) => run(file, task, args),
      /** Returns the message of the error, or undefined if the command succeeds. */
      rerun: async () => (await new Interrupter(job, chain).run())?.message,
      records: () => Object.keys(readFiles(stateFolder)),
    };
  }

  it("commits to a name again if the first commitment has expired", async () => {
    const { rerun, contracts } = await stopAfter(REGISTERING, 1);
    await time.increase(2 * DAY);
    expect(await rerun()).to.equal(undefined);
    expect(await contracts.names!.addr(nodeOf("bakery.cos"))).to.equal(SENDER);
  });

  it("leaves no record if another account has registered the name", async () => {
    const { rerun, contracts, records } = await stopAfter(REGISTERING, 1);
    await buyName(contracts, "bakery", OTHER);
    expect(await rerun()).to.contain("already taken");
    expect(records()).to.deep.equal([]);
  });

  it("swaps at a new quote and with a new deadline if only the approval was sent", async () => {
    const { rerun, run: ask, contracts } = await stopAfter(SELLING_TOKEN, 1);
    await contracts.token!.cos.connect(await ethers.getSigner(SENDER)).transfer(OTHER, parseEther("10"));
    await ask("swap", { sell: "COS", buy: "BNB", amount: "10", from: OTHER });
    await time.increase(DAY);
    expect(await rerun()).to.equal(undefined);
  });

  it("corrects a pool's price again after a deposit has failed because the price has moved", async () => {
    const { rerun, run: ask } = await stopAfter(CORRECTING_PRICE, 7);
    await ask("swap", { sell: "BNB", buy: "COS", amount: "0.000000000001", highImpact: true, from: OTHER });
    expect(await rerun()).to.contain("another price");
    expect(await rerun()).to.equal(undefined);
  });

  it("grants a role before it revokes it, even if the revocation was scheduled by another command", async () => {
    const { rerun, run: ask, contracts } = await stopAfter(SCHEDULING_HANDOVER, 1);
    const { accessManager, governor, deploymentFile } = contracts;
    const args = `${PARAMETERS_ROLE},${deploymentFile.roleMembers?.multisig}`;
    await ask("role:call", { contract: "AccessManager", function: "revokeRole", args, ...AS_MULTISIG });
    await time.increase(DAY);
    expect(await rerun()).to.equal(undefined);
    expect((await accessManager.hasRole(PARAMETERS_ROLE, governor!)).isMember).to.equal(true);
  });

  it("does not fund the wallets of a distribution that another declaration has replaced", async () => {
    const { rerun, run: ask, contracts } = await stopAfter(DECLARING, 1);
    const row = { label: "Other", beneficiary: SENDER, amount: 1, start: 1, duration: 1, cliff: 0 };
    await contracts.distributions!.connect(await ethers.getSigner(SENDER)).declare("APP", [row]);
    expect(await rerun()).to.contain("Another distribution");
    expect(await rerun()).to.equal(undefined);
    await time.increase(DAY);
    expect(await ask("qsc:release", { token: "APP", beneficiary: OTHER })).to.have.property("amount");
  });

  it("keeps the salted copy of an unfinished attestation from being used for another one", async () => {
    const { rerun, run: ask, folder } = await stopAfter(ATTESTING_CREDIT, 1);
    const other = ask("eas:credit", { subject: SENDER, file: join(folder, "report.txt") });
    expect(await errorMessageOf(other)).to.contain("move it away");
    expect(await rerun()).to.equal(undefined);
  });

  it("reports a transfer of items that it has sent, even if the target chain would now reject it", async () => {
    const started = Promise.withResolvers<SecondChain>();
    const { rerun, chain } = await stopAfter(bridging(started.resolve), 2);
    const { node, deployment } = await started.promise;
    await node.rpc("hardhat_setCode", [deployment.deploymentFile.contracts.BridgedItems?.address, "0xfe"]);
    expect(await rerun()).to.equal(undefined);
    expect(await chain.transactions()).to.have.length(2);
  });

  it("leaves no record of a message to Echo that has failed", async () => {
    const { rerun, records } = await stopAfter(echoing("failed"), 1);
    expect(await rerun()).to.contain("The message failed");
    expect(records()).to.deep.equal([]);
  });

  it("pauses a lane again if it was unpaused after the interrupted pause", async () => {
    const { contracts, run, rerun } = await stopAfter(scenarioOf("role:call without a delay"), 1);
    const unpause = { contract: "Gateway", function: "unpauseLane", args: "56", ...AS_MULTISIG };
    const isPaused = async (): Promise<boolean> => (await contracts.gateway.laneState(56)).paused;
    await run("role:call", unpause);
    await time.increase(3 * DAY);
    if (await isPaused()) await run("role:call", unpause);
    expect(await isPaused()).to.equal(false);
    expect([await rerun(), await isPaused()]).to.deep.equal([undefined, true]);
  });

  it("pauses a token again if it was unpaused right after the interrupted pause", async () => {
    const { chain, run, rerun } = await stopAfter(scenarioOf("qsc:pause"), 1);
    await run("qsc:pause", { token: "GAME", unpause: true });
    expect(await rerun()).to.equal(undefined);
    expect(await chain.transactions()).to.have.length(3);
  });
});
