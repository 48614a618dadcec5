import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { id as hashOf } from "ethers";
import { deployChain, type Deployment } from "../../deploy/deployment";
import { DEFAULT_SALT } from "../../deploy/parameters";
import { readApplications } from "../../deploy/applications";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { verifyApplications } from "../../deploy/verify/verifyApplications";
import { remoteItemParameters } from "../../devnet/apps/items/linkItems";
import { LocalProvider } from "../../devnet/nodes/localProvider";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import type { RoleOutcome } from "../../tasks/role/act";
import { idOf, params } from "../support/contracts/assets";
import { RemoteChain } from "../support/contracts/crosschain";
import { startInProcessNode, type InProcessNode } from "../support/endpoints/inProcessNode";
import { attesters, businessParameters, parts, testArtifacts } from "../support/scenes/deployment";
import { afresh, differences, writeDeploymentFile, errorMessageOf, run, running, type TasksFixture } from "./support";
import { namedWallet } from "../support/namedWallet";

const REMOTE_CHAIN_ID = 31_338n;
const REVERTING_CODE = "0x5f5ffd";
const POTION = idOf("item", 1n);
const MEDAL = idOf("item", 2n, { bound: true });

describe("asset:* tasks: bridging items", () => {
  let node: InProcessNode;
  let provider: LocalProvider;
  let home: TasksFixture;
  let remoteDeployment: Deployment;
  let otherDeployment: string;
  const task = <Result>(name: string, args: object = {}) =>
    run<Result>(home.file, name, {
      chain: `${REMOTE_CHAIN_ID}`,
      target: node.url,
      otherDeployment,
      item: `${POTION}`,
      ...args,
    });

  /** Schedules and executes a task's call as the multisig, without recording it. */
  async function decide(name: string, args: object = {}): Promise<void> {
    for (let step = 0; step < 2; step++) {
      const result = await task<RoleOutcome>(name, args);
      if (result.outcome !== "printed") throw new Error(result.outcome);
      await (await parts()).multisig.sendTransaction(result.call);
      await time.increase(61);
    }
  }

  before(async () => {
    home = await afresh(running);
    otherDeployment = await writeDeploymentFile();
    node = await startInProcessNode({ chainId: Number(REMOTE_CHAIN_ID) });
    provider = new LocalProvider(node);
    await node.rpc("evm_mine", [await time.latest()]);
    const apps = remoteItemParameters(home.deployment.deploymentFile);
    const parameters = await businessParameters({ chainId: REMOTE_CHAIN_ID, salt: hashOf(DEFAULT_SALT), apps });
    const signer = await provider.getSigner(0);
    const deploymentStore = fileDeploymentStore(otherDeployment);
    remoteDeployment = await deployChain({ signer, parameters, deploymentStore, artifacts: testArtifacts });
    const { assets } = home.deployment.games!;
    for (const id of [POTION, MEDAL]) {
      await assets.defineItem(1, params({ bound: id === MEDAL }));
      await assets.mint(signer, id, 2_000);
    }
  });
  after(async () => {
    provider.destroy();
    await node.stop();
  });

  it("require ITEM_LOCKBOX to deploy the item contract on a remote chain, and verify that deployment", async () => {
    const read = (values: object) =>
      readApplications(new EnvironmentReader({ APPS: "items", ...values }), { isHome: false, isLive: true });
    const { items } = remoteDeployment.parameters.apps;
    expect(read({ ITEM_LOCKBOX: `31337:${items?.lockbox?.address}` })).to.deep.equal({ items });
    expect(() => read({})).to.throw("ITEM_LOCKBOX");
    const findings = await verifyApplications(remoteDeployment, provider, testArtifacts);
    expect(findings.map(({ verdict }) => verdict)).to.deep.equal(["same", "same"]);
  });

  it("link only a remote contract with the BridgedItems bytecode, and report an on-chain link that the deployment file lacks", async () => {
    expect(await errorMessageOf(task("asset:bridge"))).to.contain("asset:link");
    expect(await errorMessageOf(task("asset:link"))).to.contain("qcp:add-lane");
    expect(await errorMessageOf(task("asset:link", { chain: "56" }))).to.contain("not this build's BridgedItems");
    await decide("qcp:add-lane", { gateway: remoteDeployment.gateway.target });
    await task("qcp:add-lane", { gateway: remoteDeployment.gateway.target });
    await decide("asset:link");
    expect((await differences(home)).map(({ subject }) => subject)).to.deep.equal([
      `ItemLockbox counterpart on chain ${REMOTE_CHAIN_ID}`,
    ]);
    await task("asset:link");
    expect(await differences(home)).to.deep.equal([]);
  });

  it("raise an item's inbound limit, and reject transfers that would fail on the target chain with readable errors", async () => {
    const unknown = { item: `${POTION + (1_000n << 128n)}`, limit: "1500" };
    expect(await errorMessageOf(task("asset:limit", unknown))).to.contain(`--item ${unknown.item}`);
    await decide("asset:limit", { limit: "1500" });
    expect(await task("asset:limit")).to.deep.equal({ capacity: 1_500n, available: 1_500n });
    const onlyThere = namedWallet("contract on the remote chain").address;
    const onlyHere = namedWallet("contract on the home chain").address;
    await node.rpc("hardhat_setCode", [onlyThere, REVERTING_CODE]);
    await setCode(onlyHere, REVERTING_CODE);
    for (const [args, words] of [
      [{ item: `${MEDAL}` }, "Bound and equipped items cannot be bridged"],
      [{ amount: "1001" }, "exceeds what remains of the item's inbound limit"],
      [{ to: onlyThere }, "does not accept items"],
      [{ to: onlyHere }, "is a contract that chain"],
      [{ to: remoteDeployment.gateway.target }, "is the Gateway contract on chain"],
      [{ to: remoteDeployment.deploymentFile.contracts.BridgedItems?.address, unchecked: true }, "would be lost"],
      [{ to: home.deployment.games?.assets.target, unchecked: true }, "is the GameAssets contract"],
    ] as const) {
      expect(await errorMessageOf(task("asset:bridge", args))).to.contain(words);
    }
  });

  it("bridge an item and its metadata, and reclaim the item only after the delivery has failed", async () => {
    const { gateway, games } = home.deployment;
    const { user } = await parts();
    const { transaction } = await task<{ transaction: string }>("asset:bridge", { amount: "3" });
    await task("asset:describe");
    const reclaim = () => task("asset:reclaim", { sent: transaction, to });
    const to = await user.getAddress();
    expect(await errorMessageOf(reclaim())).to.contain("Not reclaimable");
    const remote = new RemoteChain(
      { chainId: 31_337n, gateway: `${gateway.target}` },
      REMOTE_CHAIN_ID,
      `${remoteDeployment.gateway.target}`,
    );
    remote.deliverBatch(2n, 1n);
    await gateway.deliver(encodeDelivery(remote.delivery([...attesters()], { resultsFrom: 0 })));
    await reclaim();
    expect(await games?.assets.balanceOf(user, POTION)).to.equal(3n);
  });
});
