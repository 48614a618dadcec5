import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat } from "ethers";
import { stringify } from "yaml";
import { ChainAccess } from "../../../../relayer/app/chainAccess";
import { scheduleCheck } from "../../../../relayer/app/checks/scheduleCheck";
import { runCheck } from "../../../../relayer/app/checks/stateCheck";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { Store } from "../../../../relayer/store/store";
import { CheckMetrics } from "../../../../runtime/metrics/checkMetrics";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { namedWallet } from "../../../support/namedWallet";
import { loadMainnet, withRemoteGateway } from "../../../support/scenes/mainnet";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { run } from "../../../tasks/support";

const CRITICAL = "UnpublishedSetScheduled";
const STRANGER = namedWallet("stranger").address;

/** Returns the home chain's contracts, a remote chain's, and the deployment files that name the remote ones. */
async function twoChains() {
  const mainnet = await loadMainnet();
  const { gateway, accessManager, deploymentFile } = await withRemoteGateway(mainnet);
  const contracts = {
    Gateway: { ...deploymentFile.contracts.Gateway, address: await gateway.getAddress() },
    AccessManager: { ...deploymentFile.contracts.AccessManager, address: await accessManager.getAddress() },
  };
  const folder = temporaryFolder("restorations-");
  const remoteFile = join(folder, "remote.json");
  writeFileSync(remoteFile, JSON.stringify({ ...deploymentFile, contracts }));
  // Tasks need a complete deployment.
  const taskFile = join(folder, "tasks.json");
  const all = { ...deploymentFile.contracts, ...contracts };
  writeFileSync(taskFile, JSON.stringify({ ...deploymentFile, contracts: all }));
  const epoch = await gateway.currentEpoch();
  const published = { epoch, validUntil: 2_000_000_000n, signers: [...(await gateway.signersOf(epoch))] };
  return {
    mainnet,
    gateway,
    manager: accessManager.connect(mainnet.multisig),
    folder,
    remoteFile,
    taskFile,
    published,
  };
}

describe("Relayer health check: a restoreEpoch that is scheduled on a remote chain", () => {
  const { signal } = new AbortController();
  let endpoint: InProcessEndpoint;
  let store: Store;
  let scene: Awaited<ReturnType<typeof twoChains>>;

  before(async () => {
    endpoint = await startInProcessEndpoint();
  });
  after(() => endpoint.stop());
  beforeEach(async () => {
    scene = await loadFixture(twoChains);
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  function accessTo(deployment: string): ChainAccess {
    const chains = [{ name: "chain", deployment, rpcUrls: [endpoint.url], finality: "latest" }];
    return new ChainAccess(parseConfig(stringify({ operator: "one", chains }), scene.folder).chains[0]!);
  }

  /** Runs the check once. Returns its problems, and the labels of each call's alert. */
  async function read(hasHome = true) {
    const access = new Map(hasHome ? [[56n, accessTo(scene.mainnet.file)]] : []);
    const manager = await scene.manager.getAddress();
    const check = scheduleCheck(accessTo(scene.remoteFile), manager, { access, schedules: store.schedules });
    const metrics = new CheckMetrics();
    const { problems, record } = await runCheck(check, signal);
    await record?.(metrics);
    const alerts = (await metrics.scheduledCall.get()).values.map(({ labels }) => labels);
    return { problems, alerts, names: alerts.map(({ problem }) => problem) };
  }

  const restoration = (change: object = {}): string =>
    scene.gateway.interface.encodeFunctionData("restoreEpoch", [{ ...scene.published, ...change }]);
  const schedule = (data: string) => scene.manager.schedule(scene.gateway, data, 0);

  it("raises only a warning for the published set, unless there is no home chain to compare it with", async () => {
    await schedule(restoration());
    expect((await read()).names).to.deep.equal(["CallScheduled"]);
    expect((await read(false)).names).to.deep.equal([CRITICAL]);
  });

  it("raises a critical alert for an unpublished epoch, an unpublished key, and an omitted key", async () => {
    const signers = scene.published.signers.slice(1);
    await schedule(restoration({ epoch: 2_002n }));
    await schedule(restoration({ epoch: 0n }));
    await schedule(restoration({ signers: [...signers, STRANGER] }));
    await schedule(restoration({ signers }));
    expect((await read()).names).to.deep.equal(Array(4).fill(CRITICAL));
  });

  it("gives a command that cancels the call, in the alert and in the problem", async () => {
    await schedule(restoration({ epoch: 2_002n }));
    const { alerts, problems } = await read();
    const command = `${alerts[0]?.cancel}`;
    expect(problems.map(({ name, message }) => [name, message.endsWith(command)])).to.deep.equal([[CRITICAL, true]]);
    const options = Array.from(command.matchAll(/--(contract|function|args|by) '?([^' ]+)/g), (match) =>
      match.slice(1),
    );
    // The first account is the remote access manager's ADMIN.
    const args = { ...Object.fromEntries(options), cancel: command.endsWith("--cancel"), from: "0" };
    await run(scene.taskFile, "role:call", args);
    expect((await read()).alerts).to.deep.equal([]);
  });

  it("gives the transaction that cancels a call with padded calldata", async () => {
    await schedule(concat([restoration({ epoch: 2_002n }), "0x00"]));
    const { alerts, names } = await read();
    expect(names).to.deep.equal([CRITICAL]);
    const [to, data] = `${alerts[0]?.cancel}`.match(/0x\w+/g) ?? [];
    await scene.mainnet.multisig.sendTransaction({ to: `${to}`, data: `${data}` });
    expect((await read()).alerts).to.deep.equal([]);
  });

  it("finds a restoration among the pending calls that version 3.0.0 has stored", async () => {
    await schedule(restoration({ epoch: 2_002n }));
    await mine(2_000);
    await read();
    const key = { chainId: 31_337n, manager: await scene.manager.getAddress() };
    const stored = (await store.schedules.load(key))!;
    const calls = stored.calls.map(({ restoration: _, ...call }) => call);
    await store.schedules.save(key, { ...stored, calls });
    expect((await read()).names).to.deep.equal([CRITICAL]);
  });
});
