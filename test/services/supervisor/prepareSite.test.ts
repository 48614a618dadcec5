import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { loadFixture, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, parseEther, toQuantity } from "ethers";
import { artifacts, ethers, network } from "hardhat";
import { freePort } from "../../../devnet/nodes/nodes";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { SAMPLES_FILE } from "../../../protocol/api/hostedGames";
import { GAMES } from "../../../protocol/api/siteNetwork";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import type { Deployed } from "../../../relayer/config/deploymentFile";
import { describeNetwork, openNetwork } from "../../../services/supervisor/describeNetwork";
import { formatLaunch } from "../../../services/supervisor/launch";
import { launchFindings } from "../../../services/supervisor/doctor/launchFindings";
import { prepareSite } from "../../../services/supervisor/prepareSite";
import { siteFacts, storedFacts } from "../../../services/supervisor/siteFacts";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { statusFindings } from "../../../services/supervisor/doctor/siteFindings";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { listenForRpc } from "../../support/endpoints/loopback";
import { accountOf } from "../../support/localAccounts";
import { scaled } from "../../support/operationCount";
import { startLayer2 } from "../../support/scenes/layer2";
import { startRemoteSigner } from "../../support/scenes/signerStub";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";
import { running, type TasksFixture } from "../../tasks/support";

/** The account that the fixture admits. */
const SEQUENCER = accountOf(8);
const REGISTER_GAME = GAME_REGISTRY.getFunction("registerGame").selector;
/** A registration scans the game's code, and an estimate replays that many times. Only a full run makes that estimate. */
const REGISTRATION_GAS = scaled(8_000_000, undefined);
const { signal } = new AbortController();

describe("prepareSite (site startup)", () => {
  const sponsor = Wallet.createRandom();
  const LOCAL_KEYS = [SEQUENCER, sponsor].map(({ privateKey }) => ({ privateKey }));
  let fixture: TasksFixture;
  let endpoint: InProcessEndpoint;
  /** The time that the endpoint shows; other tests move the chain's own clock. */
  let now: number;

  beforeEach(async () => {
    fixture = await loadFixture(running);
    now = Math.floor(Date.now() / 1_000);
    endpoint = await listenForRpc(async ({ method, params }) => {
      const isRegistration = method === "eth_estimateGas" && JSON.stringify(params).includes(REGISTER_GAME);
      if (isRegistration && REGISTRATION_GAS !== undefined) return toQuantity(REGISTRATION_GAS);
      const result: unknown = await network.provider.send(method, [...params]);
      if (method !== "eth_getBlockByNumber" || params[0] !== "latest") return result;
      // Hardhat serves no blobs.
      return { ...(result as object), timestamp: toQuantity(now), excessBlobGas: null };
    });
    await setBalance(sponsor.address, parseEther("1"));
  });
  afterEach(() => endpoint.stop());

  async function site(
    deploymentFile = fixture.file,
    chain = {},
    keys: readonly object[] = LOCAL_KEYS,
  ): Promise<SiteConfig> {
    const place = async (more = {}) => ({ port: await freePort(), ...more });
    return siteOf({
      // The endpoint alters the latest block, whose hash therefore cannot be verified.
      chains: [{ ...hardhatChain(deploymentFile, endpoint.url), finality: "finalized", ...chain }],
      web: await place({ appDirectory: "." }),
      monitor: await place(),
      indexer: await place(),
      files: await place(),
      nostr: await place(),
      identity: await place(),
      bots: await place(),
      live: await place(),
      sequencer: await place({ sender: keys[0] }),
      sponsor: await place({ sender: keys[1] }),
      ...(keys[2] && { keeper: await place({ sender: keys[2] }) }),
    });
  }

  /** Returns the refusal of a start that has sent nothing. */
  async function rejection(config: SiteConfig, yes = true): Promise<string> {
    const block = await ethers.provider.getBlockNumber();
    const error = await prepareSite(config, yes, () => undefined).catch((thrown: unknown) => thrown);
    expect(error).to.have.property("code", "CONFIG_INVALID");
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
    return (error as Error).message;
  }

  it("bundles sample game bytecode that matches the compiled contracts (update it with npm run snapshot)", async () => {
    for (const game of GAMES) {
      expect(SAMPLE_RULES[game]).to.equal((await artifacts.readArtifact(game)).deployedBytecode);
    }
  });

  it("pays the sequencer bond and registers the sample games once, and only if --yes is given", async () => {
    const config = await site();
    const { rollup } = fixture.deployment.rollup!;
    expect(await rejection(config, false)).to.contain("--yes");
    await prepareSite(config, true, () => undefined);
    expect((await rollup.posterOf(SEQUENCER)).bond).to.equal(await rollup.BOND());
    // The first three are the deployer's, and the fourth is the world's.
    const facts = await siteFacts(config, signal);
    const { games } = facts;
    expect(games).to.deep.equal({
      TicTacToe: 5,
      RockPaperScissors: 6,
      LiarsDice: 7,
      Heist: 8,
      Putt: 9,
      LightCycles: 10,
    });
    const block = await ethers.provider.getBlockNumber();
    await prepareSite(await site(), false, () => undefined);
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
    expect(describeNetwork(config, facts, [])).to.deep.include({
      rollup: rollup.target,
      challengeSeconds: Number(await rollup.CHALLENGE_SECONDS()),
      games,
      isTestnet: true,
      stake: `${parseEther("0.001")}`,
    });
  });

  it("fails if a remote signer is down, and otherwise uses the remote signers to pay the bond and register the games", async () => {
    const signers = await Promise.all([SEQUENCER, sponsor, Wallet.createRandom()].map(startRemoteSigner));
    try {
      const config = await site(
        fixture.file,
        {},
        signers.map(({ source }) => source),
      );
      signers[2]!.isDown = true;
      expect(await rejection(config)).to.match(/✗ keeper .*remote signer/);
      const failed = (await statusFindings(config, signal)).filter(({ ok }) => !ok);
      expect(failed.map(({ subject }) => subject))
        .to.include("keeper")
        .and.not.include("sponsor");
      signers[2]!.isDown = false;
      await prepareSite(config, true, () => undefined);
      const { rollup } = fixture.deployment.rollup!;
      expect((await rollup.posterOf(SEQUENCER)).bond).to.equal(await rollup.BOND());
      expect((await siteFacts(config, signal)).games).to.have.keys(GAMES);
    } finally {
      await Promise.all(signers.map(({ stop }) => stop()));
    }
  });

  it("shows the sum of all four daily gas budgets in the launch summary", async () => {
    expect(formatLaunch(await site(), { bond: 0n, games: [] })).to.contain("0.1 BNB a day");
  });

  it("fails if RPC endpoints disagree on the sample games' IDs, and restarts offline with IDs that it stored earlier", async () => {
    const config = await site();
    await prepareSite(config, true, () => undefined);
    // It shows the deployer's games, which come first, as the sponsor's.
    const [deployer, own] = [accountOf(0), sponsor].map(({ address }) => address.slice(2).toLowerCase());
    const liar = await startInProcessEndpoint((method, result) =>
      method === "eth_call" ? `${result}`.replace(deployer!, own!) : result,
    );
    const deceived = await site(fixture.file, { rpcUrls: [liar.url, endpoint.url] });
    const rejected = await siteFacts(deceived, signal).catch((error: unknown) => error);
    await liar.stop();
    expect(rejected).to.have.property("message").that.contains('do not agree ({"TicTacToe":1');

    const cutOff = await site(fixture.file, { rpcUrls: [liar.url] });
    await prepareSite({ ...cutOff, directory: config.directory }, false, () => undefined);
    const other = { ...config, rollup: { ...config.rollup, address: sponsor.address } };
    expect(await rejection(other)).to.contain("Use a new directory for this deployment");
  });

  /** Completes a site's first start without transactions, with games that the deployer has registered. */
  async function started(): Promise<SiteConfig> {
    const games = { TicTacToe: 1, RockPaperScissors: 2, LiarsDice: 3, Heist: 1, Putt: 2, LightCycles: 3 };
    const config = { ...(await site()), games };
    await siteFacts(config, signal);
    return config;
  }

  it("forgets the games setting once it is removed, and refuses a rollup with the same address in another deployment", async () => {
    const config = await started();
    expect(storedFacts(config)?.games).to.deep.equal(config.games);
    expect(storedFacts({ ...config, games: undefined })).to.equal(undefined);
    const onMainnet: SiteConfig = { ...config, chains: [{ ...config.chains[0], chainId: 56n }] };
    const redeployed = { ...config, rollup: { ...config.rollup, startBlock: config.rollup.startBlock + 1n } };
    for (const other of [onMainnet, redeployed]) expect(() => storedFacts(other)).to.throw("Use a new directory");
  });

  it("refuses a facts.json that is damaged, names no chain or states a newer version, and leaves it unchanged", async () => {
    const config = await started();
    const path = join(config.directory, "facts.json");
    const saved: object = JSON.parse(readFileSync(path, "utf8"));
    for (const [text, code] of [
      ["", "CONFIG_INVALID"],
      [JSON.stringify({ ...saved, chainId: undefined }), "CONFIG_INVALID"],
      [JSON.stringify({ ...saved, startBlock: undefined }), "CONFIG_INVALID"],
      [JSON.stringify({ ...saved, version: 2 }), "DATA_TOO_NEW"],
    ] as const) {
      writeFileSync(path, text);
      const error: unknown = await siteFacts({ ...config, games: undefined }, signal).catch((cause: unknown) => cause);
      expect(error).to.have.property("code", code);
      expect(readFileSync(path, "utf8")).to.equal(text);
    }
  });

  it("warns at a later start that a changed shopkeeper or sponsor is not applied to the sample games", async () => {
    const config = await started();
    const samples = [{ contract: "Heist", manifest: { items: [{}] } }];
    mkdirSync(dirname(join(config.web.appDirectory, SAMPLES_FILE)), { recursive: true });
    writeFileSync(join(config.web.appDirectory, SAMPLES_FILE), JSON.stringify(samples));
    expect(await launchFindings({ ...config, shopkeeper: accountOf(0).address }, signal)).to.deep.equal([]);
    const lines: string[] = [];
    const shopkeeper = Wallet.createRandom().address;
    await prepareSite({ ...config, shopkeeper }, false, (line) => void lines.push(line));
    expect(lines.join()).to.contain(`setOperator(1, ${shopkeeper}, true)`);

    // This is the file of a site whose previous sponsor registered the games.
    const path = join(config.directory, "facts.json");
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), games: config.games }));
    const [finding] = await launchFindings({ ...config, games: undefined }, signal);
    expect(finding?.detail).to.contain(accountOf(0).address);
  });

  it("describes the network without a lockbox's token that cannot be read, and adds the token once it can", async () => {
    const config = await started();
    const [home] = config.chains;
    const cos = `${home.deploymentFile.contracts.COSToken?.address}`;
    const late = Wallet.createRandom().address;
    const lockboxOf = (symbol: string, token: string): Deployed["lockboxes"][number] => {
      return { symbol, address: token, block: 1, args: [token, token, undefined, []] };
    };
    const lockboxes = [lockboxOf("LATE", late), lockboxOf("GOOD", cos)];
    const withTokens: SiteConfig = {
      ...config,
      chains: [{ ...home, deploymentFile: { ...home.deploymentFile, lockboxes } }],
    };
    const clock = { sleep: async () => setCode(late, await ethers.provider.getCode(cos)) };
    const deps = { clock, log: { warn: () => undefined } };
    const opened = await openNetwork(withTokens, await siteFacts(config, signal), deps, signal);
    const symbols = () => opened.network().onchain?.tokens.map(({ symbol }) => symbol);
    expect(symbols()).to.deep.equal(["COS", "GOOD"]);
    await opened.complete(signal);
    expect(symbols()).to.deep.equal(["COS", "LATE", "GOOD"]);
  });

  it("reports a port in use, a wrong deployment file or an unfunded key, and sends no transaction", async () => {
    const config = await site();
    const other = createServer().listen(config.indexer.port, "127.0.0.1");
    await once(other, "listening");
    expect(await rejection(config).finally(() => other.close())).to.contain("change indexer.port");

    const wrong = join(temporaryFolder("record-"), "wrong.json");
    const rollup = `${fixture.deployment.rollup?.rollup.target}`;
    writeFileSync(wrong, readFileSync(fixture.file, "utf8").replaceAll(rollup, Wallet.createRandom().address));
    expect(await rejection(await site(wrong))).to.contain("chains[home].deployment");

    const balance = await ethers.provider.getBalance(SEQUENCER);
    await setBalance(SEQUENCER.address, parseEther("1"));
    const underfunded = await rejection(config).finally(() => setBalance(SEQUENCER.address, balance));
    expect(underfunded).to.contain(`send ${SEQUENCER.address}`);
    await setBalance(sponsor.address, 0);
    expect(await rejection(config)).to.contain(`Send BNB to ${sponsor.address}`);
  });

  it("reports a stopped site, a missing bond, low balances, too few spare validators and an overdue batch in its status", async () => {
    const config = await site();
    const withKeeper = await site(fixture.file, {}, [...LOCAL_KEYS, { privateKey: Wallet.createRandom().privateKey }]);
    const failed = async (of = config) =>
      (await statusFindings(of, signal)).flatMap(({ ok, subject, check }) => (ok ? [] : [`${subject} ${check}`]));
    expect(await failed()).to.deep.equal(["site runs", "sequencer bond", "home quorum"]);
    await (await startLayer2(fixture.deployment)).stop();
    now = (await time.latest()) + Number(await fixture.deployment.rollup!.rollup.OPEN_SECONDS());
    expect(await failed()).to.deep.equal(["site runs", "home rollup", "home quorum"]);
    const balance = await ethers.provider.getBalance(SEQUENCER);
    for (const { address } of [SEQUENCER, sponsor]) await setBalance(address, 0);
    const unfunded = await failed(withKeeper).finally(() => setBalance(SEQUENCER.address, balance));
    expect(unfunded).to.include.members(["sequencer balance", "sponsor balance", "keeper balance"]);
  });
});
