import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import { stringify } from "yaml";
import type { Deployment } from "../../../../deploy/deployment";
import { commandValidators } from "../../../../devnet/bsc/roster";
import { LOCAL } from "../../../../devnet/differences";
import { startHome, type ChainNode } from "../../../../devnet/localChains";
import { ACCOUNTS } from "../../../../devnet/network";
import { freePort } from "../../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../../devnet/relayerProcess";
import { GAMES } from "../../../../protocol/api/siteNetwork";
import { ASSET, RollupClient } from "../../../../sdk/layer2/rollupClient";
import { mineBlocks } from "../../../support/endpoints/hardhatNode";
import { deployHome } from "../../../support/scenes/homeChain";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../../support/until";

const EPOCH_LENGTH = 2 * LOCAL.chains.epochs.epochLength;
const POLL_MS = 450;

describe("Relayer, sequencer and indexer: BSC hard forks and finality outages", function () {
  this.timeout(600_000);
  const started: RelayerProcess[] = [];
  let fork: { name: string; time: number; epochLength: number; voteInterval: number };
  let folder: string;
  let home: ChainNode;
  let deployment: Deployment;
  let relayer: RelayerProcess;
  let sequencer: RelayerProcess;
  let indexer: RelayerProcess;

  const logOf = ({ directory }: RelayerProcess): string => readFileSync(join(directory, "relayer.log"), "utf8");
  const explain = () => started.map((each) => logOf(each).slice(-2_000)).join("\n");
  const keyOf = (index: number) => ({ privateKey: (home.account(index).signer as Wallet).privateKey });

  /** Starts the relayer, or the site's service with this name. */
  async function start(name: string, port: number, file: object): Promise<RelayerProcess> {
    const place = { name, url: `http://127.0.0.1:${port}`, directory: join(folder, name) };
    mkdirSync(place.directory);
    const process = await (name === "relayer"
      ? startRelayerProcess(stringify(file), place)
      : startRelayerProcess(stringify(file), place, "site", [name]));
    started.push(process);
    return process;
  }

  before(async () => {
    // The test moves the chain's clock to the fork.
    fork = { name: "Test", time: Math.floor(Date.now() / 1_000) + 900, epochLength: EPOCH_LENGTH, voteInterval: 2 };
    home = await startHome({ blockTime: LOCAL.chains.blockSeconds, fork: { ...fork, hasAmsterdamFields: true } });
    folder = temporaryFolder("hard-fork-");
    const file = join(folder, "home.json");
    const attester = new Wallet(Wallet.createRandom().privateKey);
    deployment = await deployHome(home, file, attester);
    home.provider.minesAtOnce = false;
    const chain = { name: "home", deployment: file, rpcUrls: [home.node.url], pollMs: POLL_MS };
    const chains = [{ ...chain, votes: home.votes, forks: [fork], maxGasPriceGwei: LOCAL.chains.maxGasPriceGwei }];
    const ports = { relayer: await freePort(), sequencer: await freePort(), indexer: await freePort() };
    const site = {
      chains,
      pollMs: POLL_MS,
      peers: { fromRegistry: false },
      indexer: { port: ports.indexer },
      games: Object.fromEntries(GAMES.map((game, index) => [game, index + 1])),
      sequencer: { sender: keyOf(ACCOUNTS.sequencer), port: ports.sequencer, batch: { ageMs: 500 }, threads: 1 },
      sponsor: { sender: keyOf(ACCOUNTS.sponsor) },
    };
    relayer = await start("relayer", ports.relayer, {
      operator: "one",
      roles: { attestor: true },
      send: true,
      chains,
      rollup: { pollMs: POLL_MS },
      signer: { privateKey: attester.privateKey },
      sender: keyOf(ACCOUNTS.keeper),
      api: { port: ports.relayer },
    });
    sequencer = await start("sequencer", ports.sequencer, site);
    indexer = await start("indexer", ports.indexer, site);
    await until("the first batch is posted", async () => (await deployment.rollup!.rollup.head()).number > 0n, {
      ...LONG_WAIT,
      details: explain,
    });
  });

  after(async () => {
    await Promise.all(started.map((each) => each.stop()));
    home.provider.destroy();
    await home.node.stop();
  });

  async function deposit(): Promise<void> {
    const { rollup, vault } = deployment.rollup!;
    const venue = { chainId: BigInt(home.node.chainId), rollup: `${rollup.target}`, vault: `${vault.target}` };
    const client = new RollupClient(venue, home.provider);
    await client.deposit(home.account(ACCOUNTS.alice), ASSET.BNB, parseEther("0.1"), Wallet.createRandom().address);
  }

  /** Returns the value of one of the relayer's metrics, or NaN if it has none yet. */
  async function gauge(series: RegExp): Promise<number> {
    const lines = (await (await fetch(`${relayer.url}/metrics`)).text()).split("\n");
    return Number(lines.find((line) => series.test(line))?.split(" ")[1]);
  }

  /** Waits until the sequencer has posted all deposits, the relayer has certified that, and the indexer has seen it. */
  async function expectSettled(): Promise<void> {
    const { rollup } = deployment.rollup!;
    const length = Number((await rollup.head()).queueLength);
    const isPosted = async () =>
      (await gauge(/^relayer_rollup_queue_length/)) === length && (await gauge(/^relayer_rollup_queue_waiting/)) === 0;
    await until("the deposit is posted", isPosted, { ...LONG_WAIT, details: explain });
    const batch = Number((await rollup.head()).number);
    await until("the batch is certified", async () => (await gauge(/^relayer_rollup_batch.*"certified"/)) >= batch, {
      ...LONG_WAIT,
      details: explain,
    });
    await until("the batch is indexed", async () => (await fetch(`${indexer.url}/api/batches/${batch}`)).ok, {
      ...LONG_WAIT,
      details: explain,
    });
  }

  it("keep processing deposits across a hard fork that changes the block header, vote interval and epoch length [CHAIN-12]", async () => {
    const latest = () => home.node.rpc<object>("eth_getBlockByNumber", ["latest", false]);
    expect(await latest()).not.to.have.property("slotNumber");
    await home.node.rpc("evm_setNextBlockTimestamp", [fork.time]);
    await mineBlocks(home.node, EPOCH_LENGTH);
    expect(await latest()).to.have.property("slotNumber");
    await deposit();
    await expectSettled();
  });

  it("recover after two BSC epochs without finality votes, and process a deposit made during the outage [CHAIN-11]", async () => {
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
    for (const each of [relayer, sequencer]) expect(logOf(each), each.name).to.include("light client recovered");
    await until("the sequencer is ready", async () => (await fetch(`${sequencer.url}/ready`)).ok, {
      ...LONG_WAIT,
      details: explain,
    });
  });
});
