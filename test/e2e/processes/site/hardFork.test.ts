import { join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import { stringify } from "yaml";
import { buildArtifacts } from "../../../../deploy/contracts";
import { deployChain, handOver, type Deployment } from "../../../../deploy/deployment";
import { fileDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { publishEpoch, registerOperator } from "../../../../deploy/operators";
import { localParameters } from "../../../../deploy/parameters";
import { commandValidators } from "../../../../devnet/bsc/roster";
import { LOCAL } from "../../../../devnet/differences";
import { startHome, type ChainNode } from "../../../../devnet/localChains";
import { ACCOUNTS } from "../../../../devnet/network";
import { freePort } from "../../../../devnet/nodes/nodes";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { startRelayer, type Relayer } from "../../../../relayer/app/startRelayer";
import type { RelayerConfig } from "../../../../relayer/config/config";
import type { Started } from "../../../../runtime/lifecycle";
import { createLog } from "../../../../runtime/log/log";
import { ASSET, RollupClient } from "../../../../sdk/layer2/rollupClient";
import { startIndexer } from "../../../../services/indexer/startIndexer";
import { mineBlocks } from "../../../support/endpoints/hardhatNode";
import { until } from "../../../support/scenes/operators";
import { siteOf } from "../../../support/scenes/siteFile";
import { temporaryFolder } from "../../../support/temporaryFolder";

const EPOCH_LENGTH = 2 * LOCAL.chains.epochs.epochLength;
const POLL_MS = 450;

/** Deploys the home chain with one validator, which is a quorum on its own, and a bonded sequencer. */
async function deployHome(home: ChainNode, file: string, attester: Wallet): Promise<Deployment> {
  const address = (index: number): Promise<string> => home.account(index).getAddress();
  const defaults = localParameters({
    ...{ chainId: BigInt(home.node.chainId), sequencer: await address(ACCOUNTS.sequencer) },
    ...{ multisig: await address(ACCOUNTS.multisig), guardian: await address(ACCOUNTS.guardian) },
    genesis: { operators: [await address(ACCOUNTS.operators)] },
  });
  const [signer, operator] = [home.account(ACCOUNTS.deployer), home.account(ACCOUNTS.operators)];
  const parameters = { ...defaults, minSigners: 1n, apps: {} };
  const options = { signer, parameters, deploymentStore: fileDeploymentStore(file), artifacts: buildArtifacts() };
  const deployment = await deployChain(options);
  await registerOperator(deployment, { operator, attester, publicUrl: "http://127.0.0.1:9" });
  await publishEpoch(deployment.validatorRegistry!, signer);
  await handOver(options);
  const { rollup } = deployment.rollup!;
  await (await rollup.connect(home.account(ACCOUNTS.sequencer)).payBond({ value: await rollup.BOND() })).wait();
  return deployment;
}

describe("A relayer and a site that nobody attends to", function () {
  this.timeout(600_000);
  const [end, lines] = [new AbortController(), [] as string[]];
  const running: { readonly started: Started; readonly done: Promise<unknown> }[] = [];
  let fork: { name: string; time: number; epochLength: number; voteInterval: number };
  let home: ChainNode;
  let deployment: Deployment;
  let relayer: Relayer;
  let sequencer: Relayer;
  let indexer: Started;

  const logOf = (operator: string) =>
    createLog({ operator, level: "warn" }, { write: (line) => void lines.push(line) });
  const explain = (what: string) => () => `${what}\n${lines.slice(-10).join("")}`;
  const keyOf = (index: number) => ({ privateKey: (home.account(index).signer as Wallet).privateKey });

  async function run<Program extends Started>(starting: Promise<Program>): Promise<Program> {
    const started = await starting;
    running.push({ started, done: Promise.all(started.parts.map((part) => part(end.signal))) });
    return started;
  }

  before(async () => {
    // The test moves the chain's clock to the fork.
    fork = { name: "Test", time: Math.floor(Date.now() / 1_000) + 900, epochLength: EPOCH_LENGTH, voteInterval: 2 };
    home = await startHome({ blockTime: LOCAL.chains.blockSeconds, fork: { ...fork, hasAmsterdamFields: true } });
    const [folder, attester] = [temporaryFolder("hard-fork-"), new Wallet(Wallet.createRandom().privateKey)];
    deployment = await deployHome(home, join(folder, "home.json"), attester);
    home.provider.minesAtOnce = false;
    const chain = { name: "home", deployment: "home.json", rpcUrls: [home.node.url], pollMs: POLL_MS };
    const chains = [{ ...chain, votes: home.votes, forks: [fork], maxGasPriceGwei: LOCAL.chains.maxGasPriceGwei }];
    const site = siteOf(
      {
        ...{ chains, pollMs: POLL_MS, peers: { fromRegistry: false }, indexer: { port: await freePort() } },
        sequencer: { sender: keyOf(ACCOUNTS.sequencer), port: await freePort(), batch: { ageMs: 500 }, threads: 1 },
        sponsor: { sender: keyOf(ACCOUNTS.sponsor) },
      },
      folder,
    );
    const file = {
      ...{ operator: "one", roles: { attestor: true }, send: true, chains, rollup: { pollMs: POLL_MS } },
      ...{ signer: { privateKey: attester.privateKey }, sender: keyOf(ACCOUNTS.keeper), api: { port: 0 } },
    };
    [relayer, sequencer, indexer] = await Promise.all([
      run(startRelayer(parseConfig(stringify(file), folder), logOf("relayer"), undefined)),
      run(startRelayer(site.sequencer as RelayerConfig, logOf("sequencer"), undefined)),
      run(startIndexer(site.indexer, logOf("indexer"))),
    ]);
    await until(async () => (await deployment.rollup!.rollup.head()).number > 0n, explain("no first batch"));
  });

  after(async () => {
    end.abort();
    for (const { started, done } of running) {
      await done;
      for (const { close } of started.closables) await close();
    }
    home.provider.destroy();
    await home.node.stop();
  });

  async function deposit(): Promise<void> {
    const { rollup, vault } = deployment.rollup!;
    const venue = { chainId: BigInt(home.node.chainId), rollup: `${rollup.target}`, vault: `${vault.target}` };
    const client = new RollupClient(venue, home.provider);
    await client.deposit(home.account(ACCOUNTS.alice), ASSET.BNB, parseEther("0.1"), Wallet.createRandom().address);
  }

  /** Waits until the sequencer has posted all deposits, the relayer has certified that, and the indexer has seen it. */
  async function expectSettled(): Promise<void> {
    const { rollup } = deployment.rollup!;
    const gauge = async (metric: Relayer["metrics"]["rollupBatch" | "rollupQueue" | "rollupWaiting"], state?: string) =>
      (await metric.get()).values.find(({ labels }) => (labels as { state?: string }).state === state)?.value;
    const { rollupQueue, rollupWaiting, rollupBatch } = relayer.metrics;
    const length = Number((await rollup.head()).queueLength);
    const isPosted = async () => (await gauge(rollupQueue)) === length && (await gauge(rollupWaiting)) === 0;
    await until(isPosted, explain("the deposit was not posted"));
    const batch = Number((await rollup.head()).number);
    await until(async () => ((await gauge(rollupBatch, "certified")) ?? 0) >= batch, explain("not certified"));
    await until(async () => (await fetch(`${indexer.address}/api/batches/${batch}`)).ok, explain("not indexed"));
  }

  it("cross a fork that changes the header, the vote interval and the epoch length [CHAIN-12]", async () => {
    const latest = () => home.node.rpc<object>("eth_getBlockByNumber", ["latest", false]);
    expect(await latest()).not.to.have.property("slotNumber");
    await home.node.rpc("evm_setNextBlockTimestamp", [fork.time]);
    await mineBlocks(home.node, EPOCH_LENGTH);
    expect(await latest()).to.have.property("slotNumber");
    await deposit();
    await expectSettled();
  });

  it("recover from two epochs without votes, and process a deposit that was made meanwhile [CHAIN-11]", async () => {
    await commandValidators(home.node, { offline: 2 });
    await deposit();
    // End the pause where a new set has just started to vote. Earlier in an epoch, recovery would wait for that.
    await mineBlocks(home.node, 2 * EPOCH_LENGTH);
    await mineBlocks(
      home.node,
      (EPOCH_LENGTH + 36 - ((await home.provider.getBlockNumber()) % EPOCH_LENGTH)) % EPOCH_LENGTH,
    );
    await commandValidators(home.node, { offline: 0 });
    await expectSettled();
    const recovered = lines.filter((line) => line.includes("light client recovered"));
    expect(recovered.map((line) => (JSON.parse(line) as { operator: string }).operator)).to.have.members([
      "relayer",
      "sequencer",
    ]);
    expect((await fetch(`${sequencer.address}/ready`)).ok).to.equal(true);
  });
});
