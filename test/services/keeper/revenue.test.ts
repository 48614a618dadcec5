import { join } from "node:path";
import { loadFixture, setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, id, parseEther, toBeHex, type AddressLike, type BaseContract } from "ethers";
import { ethers } from "hardhat";
import type { UnforwardedRevenue } from "../../../protocol/api/indexerApi";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { WORLD_INCOME_JOB } from "../../../services/keeper/apps/world/income";
import type { KeeperConfig } from "../../../services/keeper/keeperConfig";
import { REVENUE_JOBS } from "../../../services/keeper/revenueJobs";
import { openKeeper } from "../../../services/keeper/startKeeper";
import { RAKE_BPS, deployGames, play, scripted, type GamesFixture } from "../../support/contracts/gamesFixture";
import { BNB, deployMarket, fill, orderOf, sign } from "../../support/contracts/market";
import { deployWorld } from "../../support/contracts/world";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { startInProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { idleGateway } from "../../support/scenes/idleGateway";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const KEY = new Wallet(id("revenue keeper"));
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** Rake in BNB that is above the keeper's minimum. */
const RAKE = parseEther("0.1");
/** Rake in the test tokens that is above the keeper's minimum. */
const TOKEN_RAKE = 10n ** 33n;
/** Stands in for the contracts that a deployment file must list, but that these tests do not use. */
const UNUSED = toBeHex(0xcc00, 20);
const { signal } = new AbortController();

describe("Keeper: revenue forwarding", () => {
  let indexer: RunningIndexer;
  let config: KeeperConfig;
  /** The keeper's time, in milliseconds since the start of a day. */
  let now: number;
  let warnings: string[];
  let requests: number;
  let firstNonce: number;
  const servers: { stop(): Promise<unknown> }[] = [];
  const closables: Closable[] = [];

  async function closeKeeper(): Promise<void> {
    for (const each of closables.splice(0)) await each.close();
  }
  afterEach(async () => {
    await closeKeeper();
    for (const each of servers.splice(0)) await each.stop();
  });

  /** Starts an indexer of these contracts, and configures a keeper for them. */
  async function startSite(deployed: Readonly<Record<string, BaseContract>>): Promise<void> {
    now = 0;
    warnings = [];
    requests = 0;
    firstNonce = await ethers.provider.getTransactionCount(KEY.address);
    await setBalance(KEY.address, parseEther("1"));
    const block = await ethers.provider.getBlockNumber();
    const entries = Object.entries(deployed).map(([name, { target }]) => [name, `${target}`] as const);
    const all = [["Gateway", await idleGateway()], ["ValidatorRegistry", UNUSED], ...entries];
    const contracts = Object.fromEntries(all.map(([name, address]) => [name, { address, block }]));
    const endpoint = await startInProcessEndpoint();
    const deploymentFile = { chainId: 31_337, contracts, handedOver: true };
    indexer = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }]);
    servers.push(indexer, endpoint);
    const site = siteOf({
      chains: [
        hardhatChain(writeDeploymentFile(31_337, { ...contracts, Rollup: UNUSED, RollupVault: UNUSED }), endpoint.url),
      ],
      sequencer: "http://127.0.0.1:1",
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: { privateKey: KEY.privateKey } },
    });
    const sqlite = join(temporaryFolder("keeper-"), "store.sqlite");
    config = { ...(site.keeper as KeeperConfig), contracts, indexer: indexer.url, sqlite };
  }

  /**
   * Starts the keeper anew on the same database, and returns a function that runs one round.
   *
   * @param failing Calldata whose simulation fails.
   */
  async function startJobs(failing?: string): Promise<() => Promise<void>> {
    await closeKeeper();
    const log = createLog({ operator: "keeper", level: "warn" }, { write: (line) => void warnings.push(line) });
    const opened = await openKeeper(config, log, systemClock, closables);
    const deps: typeof opened = {
      ...opened,
      clock: { now: () => now, monotonic: () => now, sleep: systemClock.sleep },
      async request(...call) {
        requests += 1;
        if (failing !== undefined && JSON.stringify(call[1]).includes(failing)) throw new Error("execution reverted");
        return opened.request(...call);
      },
    };
    const rounds: (() => Promise<void>)[] = [];
    for (const { contract, open } of [...REVENUE_JOBS, WORLD_INCOME_JOB]) {
      const address = config.contracts[contract]?.address;
      if (address === undefined) continue;
      const worker = await open!(deps, address);
      rounds.push(() => worker.round(signal));
    }
    return async () => {
      for (const round of rounds) await round();
    };
  }

  async function startGames(): Promise<GamesFixture> {
    const fixture = await loadFixture(deployGames);
    for (const token of [fixture.gold, fixture.silver]) {
      for (const player of [fixture.alice, fixture.bob]) await token.mint(player, 10n * TOKEN_RAKE);
    }
    await startSite({ GameEngine: fixture.engine });
    return fixture;
  }

  /** Plays a session that leaves `rake` in the engine. */
  async function earn(fixture: GamesFixture, gameId: bigint, rake: bigint, token: AddressLike = BNB): Promise<void> {
    const sessionId = await play(fixture, { token, stake: (rake * 10_000n) / RAKE_BPS / 2n }, gameId);
    await fixture.engine.connect(fixture.alice).playGame(sessionId, scripted("finish", "nothing", [5_000, 5_000]));
  }

  async function register({ registry, rules }: GamesFixture): Promise<bigint> {
    await registry.registerGame(rules, RAKE_BPS, 1_000_000, "", 0);
    return registry.gameCount();
  }

  /** Waits until the indexer lists exactly these amounts, in any order. */
  async function listed(...amounts: readonly bigint[]): Promise<void> {
    const expected = amounts.map(String).toSorted().join();
    await indexer.until<UnforwardedRevenue[]>(
      `the indexer lists the amounts ${expected}`,
      "/revenue/unforwarded",
      (rows) =>
        rows
          .map(({ amount }) => amount)
          .toSorted()
          .join() === expected,
    );
  }

  const sent = async () => (await ethers.provider.getTransactionCount(KEY.address)) - firstNonce;

  it("forwards the rake of each game and token at most once a day, even across a restart [KEEPER-7]", async () => {
    const fixture = await startGames();
    const { engine, splitter, gold } = fixture;
    await earn(fixture, 1n, RAKE);
    await earn(fixture, 1n, RAKE);
    await earn(fixture, 1n, TOKEN_RAKE, gold);
    await earn(fixture, await register(fixture), RAKE);
    await listed(2n * RAKE, TOKEN_RAKE, RAKE);
    let round = await startJobs();
    await round();
    expect(await splitter.outstanding(BNB)).to.equal(3n * RAKE);
    expect(await splitter.outstanding(gold)).to.equal(TOKEN_RAKE);
    // Otherwise, the second game's rake, which the indexer may still list, could be mistaken for the new one.
    await listed();

    await earn(fixture, 1n, RAKE);
    await listed(RAKE);
    requests = 0;
    await round();
    expect(requests).to.equal(0);
    now = DAY_MS - HOUR_MS;
    round = await startJobs();
    await round();
    expect(await engine.rakeDue(1, BNB)).to.equal(RAKE);
    now = DAY_MS;
    await round();
    expect(await engine.rakeDue(1, BNB)).to.equal(0n);
    expect(await sent()).to.equal(4);
    expect(warnings).to.deep.equal([]);
  });

  it("forwards the marketplace's fees to the revenue splitter [KEEPER-7]", async () => {
    const fixture = await loadFixture(deployMarket);
    const { market, splitter, venue, alice, bob } = fixture;
    await startSite({ Marketplace: market });
    const order = await orderOf(fixture, { unitPrice: parseEther("4") });
    await fill(fixture, bob, order, await sign(venue, alice, order), 1n);
    await listed(RAKE);
    const round = await startJobs();
    await round();
    expect(await splitter.outstanding(BNB)).to.equal(RAKE);
    await listed();
  });

  it("forwards the virtual world's land sale income, and sends no transaction for the 1 wei that stays in the contract [KEEPER-7]", async () => {
    const { world, splitter, cos, alice } = await loadFixture(deployWorld);
    await startSite({ World: world });
    await world.connect(alice).claim(1, 0);
    const income = await cos.balanceOf(world);
    const round = await startJobs();
    await round();
    expect(await splitter.outstanding(cos)).to.equal(income - 1n);
    now = DAY_MS;
    await round();
    expect(await sent()).to.equal(1);
  });

  it("sends no transaction for dust amounts of BNB or of a token [KEEPER-8]", async () => {
    const fixture = await startGames();
    const dust = (await fixture.gold.totalSupply()) / 10_000_000n - 1n;
    await earn(fixture, 1n, 100n);
    await earn(fixture, 1n, dust, fixture.gold);
    await listed(100n, dust);
    const round = await startJobs();
    await round();
    expect(await sent()).to.equal(0);
    expect(warnings).to.deep.equal([]);
  });

  it("forwards the rake of only the 20 highest-earning games per token and day, even across a restart, and the rest a day later [KEEPER-8]", async () => {
    const fixture = await startGames();
    const { engine, gold } = fixture;
    const small = Array<bigint>(20).fill(9n * RAKE);
    for (const rake of small) await earn(fixture, await register(fixture), rake);
    // This amount has one more digit than the others, so it would come last if amounts were sorted as plain text.
    await earn(fixture, 1n, 10n * RAKE);
    await earn(fixture, 1n, TOKEN_RAKE, gold);
    await listed(...small, 10n * RAKE, TOKEN_RAKE);
    let round = await startJobs();
    await round();
    expect(await engine.rakeDue(1, BNB)).to.equal(0n);
    expect(await engine.rakeDue(1, gold)).to.equal(0n);
    await listed(9n * RAKE);
    round = await startJobs();
    await round();
    expect(await sent()).to.equal(21);
    now = DAY_MS;
    await round();
    await listed();
  });

  it("forwards the other tokens if one token fails, and retries that token after an hour [KEEPER-9]", async () => {
    const fixture = await startGames();
    const { engine, splitter, gold, silver } = fixture;
    for (const token of [gold, silver]) await earn(fixture, 1n, TOKEN_RAKE, token);
    await earn(fixture, 1n, RAKE);
    await splitter.setTokenAllowed(gold, false);
    await listed(TOKEN_RAKE, TOKEN_RAKE, RAKE);
    const round = await startJobs();
    await round();
    expect(await engine.rakeDue(1, silver)).to.equal(0n);
    expect(await engine.rakeDue(1, BNB)).to.equal(0n);
    expect(await sent()).to.equal(2);
    expect(warnings).to.have.length(1);
    await splitter.setTokenAllowed(gold, true);
    now = HOUR_MS;
    await round();
    expect(await engine.rakeDue(1, gold)).to.equal(0n);
  });

  it("forwards the rake of the other games if the call for one game fails [KEEPER-9]", async () => {
    const fixture = await startGames();
    const { engine } = fixture;
    await earn(fixture, 1n, 2n * RAKE);
    await earn(fixture, await register(fixture), RAKE);
    await listed(2n * RAKE, RAKE);
    const round = await startJobs(engine.interface.encodeFunctionData("creditRevenue", [1, BNB]));
    await round();
    expect(await engine.rakeDue(1, BNB)).to.equal(2n * RAKE);
    expect(await engine.rakeDue(2, BNB)).to.equal(0n);
  });
});
