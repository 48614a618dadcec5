import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Contract, ZeroAddress, ZeroHash, parseEther } from "ethers";
import hre, { artifacts, ethers } from "hardhat";
import { deploy } from "../../deploy/deployment";
import { preflight } from "../../deploy/preflight";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { createSwapRouter } from "../../devnet/apps/swap/createSwapRouter";
import { SWAP_SECONDS, SwapRouter } from "../../sdk/chain/swapRouter";
import { decodeLog } from "../../services/indexer/chains/decodeLog";
import { SWAPPED } from "../../protocol/abi/swapped";
import { Swaps } from "../../services/indexer/apps/swap/swaps";
import { nativeTokenOf, type Token } from "../../web/src/chain/site";
import { balanceOf } from "../../web/src/chain/spend";
import { offerFor, swap } from "../../web/src/features/swap/swap";
import { optionsFor, parts } from "../support/scenes/deployment";
import { deployForWebApp, accountScene, signerAs } from "../support/scenes/accountScene";
import { differences, writeDeploymentFile, errorMessageOf, run } from "../tasks/support";
import { paidIn } from "../support/web/reviews";

const ONE = parseEther("1");
const PLENTY = parseEther("100000");

/** A deployment that got its router later, and has no pools yet. */
async function withRouter() {
  const before = await deployForWebApp();
  const file = await writeDeploymentFile();
  const { deployer: trader, multisig } = await parts();
  const apps = { ...before.parameters.apps, swap: { address: await createSwapRouter(trader) } };
  const deploymentStore = fileDeploymentStore(file);
  await deploymentStore.save(before.deploymentFile);
  const { deploymentFile, parameters } = await deploy({
    ...(await optionsFor({ ...before.parameters, apps, lanes: [] })),
    deploymentStore,
  });
  const holdings = [trader, accountScene(before).user.address].map((account) => ({ account, amount: PLENTY }));
  const roles = { admin: trader, adminDelay: 0, freezer: trader, pauser: trader, banker: trader, linker: trader };
  await before.qscFactory.connect(multisig).certify(trader, 2 ** 40, ZeroHash);
  const terms = {
    name: "Gold",
    symbol: "GOLD",
    decimals: 18,
    homeChainId: deploymentFile.chainId,
    cap: 0,
    roles,
    holdings,
  };
  await before.qscFactory.createQSC(terms, (await artifacts.readArtifact("QSC")).bytecode);
  const gold = await ethers.getContractAt("QSC", await before.qscFactory.tokenOf("GOLD"));
  const hostile = await ethers.deployContract("HostileERC20Mock");
  for (const { account, amount } of holdings) await hostile.mint(account, amount);
  await before.token.cos.connect(await signerAs(before.token.airdropVault)).transfer(trader, PLENTY);
  return {
    before,
    deployment: { ...before, deploymentFile, parameters },
    file,
    gold,
    hostile,
    router: apps.swap.address,
  };
}

/** One BNB, GOLD or HOST costs ten COS. BNB's pool has 100 of it, and the others have 1,000. */
async function withPools() {
  const fixture = await withRouter();
  const { file, hostile } = fixture;
  await run(file, "swap:pool", { token: "BNB", amount: "100", cos: "1000" });
  for (const token of ["GOLD", hostile.target]) await run(file, "swap:pool", { token, amount: "1000", cos: "10000" });
  return fixture;
}

async function setup() {
  const fixture = await loadFixture(withPools);
  const scene = accountScene(fixture.deployment);
  const { site, user } = scene;
  const listed = (address: unknown, symbol: string): Token => ({ ...site.cos, address: `${address}`, symbol });
  const GOLD = listed(fixture.gold.target, "GOLD");
  const HOST = listed(fixture.hostile.target, "HOST");
  /** Swaps, and returns what has arrived, or the code of a refusal that has cost no tokens. */
  const trade = async (from: Token, to: Token, amount = ONE, slippage = 50n): Promise<bigint | string> => {
    const had = await balanceOf(from, user.address);
    const before = await balanceOf(to, user.address);
    try {
      await swap(user, await offerFor(site, from, to, amount), slippage);
      return (await balanceOf(to, user.address)) - before;
    } catch (error) {
      expect(await balanceOf(from, user.address)).to.equal(had);
      return (error as { code: string }).code;
    }
  };
  return { ...fixture, ...scene, trade, listed, GOLD, HOST, COS: site.cos, BNB: nativeTokenOf(site.home) };
}

/** The constant product, with Uniswap's fee of 0.3 %. Reserves are whole tokens. */
const outOf = (amount: bigint, reserveIn: bigint, reserveOut: bigint): bigint =>
  (997n * amount * reserveOut * ONE) / (1_000n * reserveIn * ONE + 997n * amount);

describe("swap:pool task: first deposit into a pool that an attacker has manipulated", () => {
  const ABI = [
    "function factory() view returns (address)",
    "function WETH() view returns (address)",
    "function createPair(address, address) returns (address)",
    "function deposit() payable",
    "function transfer(address, uint256)",
    "function balanceOf(address) view returns (uint256)",
    "function totalSupply() view returns (uint256)",
    "function sync()",
    "function mint(address)",
  ];
  /** The wei of WBNB and of COS that the stranger sends to the pool, and the function that it calls afterwards. */
  const CASES: readonly (readonly [bnb: bigint, cos: bigint, then: "nothing" | "sync" | "mint"])[] = [
    [1n, 0n, "sync"],
    [0n, 1n, "sync"],
    [1n, 1n, "sync"],
    [ONE, 0n, "sync"],
    [1n, 0n, "nothing"],
    [7n, 1n, "nothing"],
    [1_001n, 1_001n, "mint"],
    [1n, 100n * ONE, "mint"],
    [ONE / 10n, ONE / 100n, "mint"],
  ];

  async function withEmptyPool() {
    const { before, file, router } = await withRouter();
    const { user: stranger, deployer: trader } = await parts();
    const at = (address: unknown) => new Contract(`${address}`, ABI, stranger);
    const factory = at(await at(router).getFunction("factory")());
    const wrapped = at(await at(router).getFunction("WETH")());
    const createPair = factory.getFunction("createPair");
    const pool = at(await createPair.staticCall(wrapped, before.token.cos));
    await createPair(wrapped, before.token.cos);
    await wrapped.getFunction("deposit")({ value: ONE });
    return { file, pool, wrapped, stranger, trader, cos: before.token.cos.connect(trader) };
  }

  it("aborts and loses only dust if the attacker inflates the pool between two of its transactions", async () => {
    const { file, pool, wrapped, stranger, trader, cos } = await loadFixture(withEmptyPool);
    await wrapped.getFunction("transfer")(pool, 1_001n);
    await cos.transfer(pool, 1_001n);
    await pool.getFunction("mint")(stranger);
    const before = await cos.balanceOf(trader);
    const { provider } = hre.network;
    const send = provider.send.bind(provider);
    const swapped = () => cos.balanceOf(pool).then((balance) => balance !== 1_001n);
    provider.send = async (method, params) => {
      const result: unknown = await send(method, params);
      if (method === "eth_sendTransaction" && (await swapped())) {
        provider.send = send;
        await wrapped.getFunction("transfer")(pool, ONE / 2n);
        await pool.getFunction("sync")();
      }
      return result;
    };
    try {
      const pooling = run(file, "swap:pool", { token: "BNB", amount: "100", cos: "1000" });
      expect(await errorMessageOf(pooling)).to.contain("thousandth");
    } finally {
      provider.send = send;
    }
    expect(before - (await cos.balanceOf(trader))).to.be.below(10_000n);
  });

  for (const [bnbSent, cosSent, then] of CASES) {
    it(`sets the intended price after the attacker sends ${bnbSent} wei of WBNB and ${cosSent} wei of COS${then === "nothing" ? "" : ` and calls ${then}`}`, async () => {
      const { file, pool, wrapped, stranger, trader, cos } = await loadFixture(withEmptyPool);
      await wrapped.getFunction("transfer")(pool, bnbSent);
      await cos.transfer(pool, cosSent);
      if (then !== "nothing") await pool.getFunction(then)(...(then === "mint" ? [stranger] : []));
      await run(file, "swap:pool", { token: "BNB", amount: "100", cos: "1000" });
      const inBnb = await wrapped.getFunction("balanceOf")(pool);
      const inCos = await cos.balanceOf(pool);
      expect(inBnb).to.be.closeTo(100n * ONE, ONE / 10n);
      expect(inCos).to.be.closeTo(10n * inBnb, ONE / 1_000n);
      // The shares of everyone else are worth no more than the stranger put in, apart from rounding.
      const shares: bigint = await pool.getFunction("totalSupply")();
      const others: bigint = shares - BigInt(await pool.getFunction("balanceOf")(trader));
      expect((2n * inCos * others) / shares).to.be.at.most(10n * bnbSent + cosSent + 10n ** 10n);
    });
  }
});

describe("Web app: token swaps", () => {
  it("swaps two tokens via COS after one confirmation that shows the min output, and leaves no allowance", async () => {
    const { trade, GOLD, HOST, reviews, gold, user, router } = await setup();
    const expected = outOf(outOf(ONE, 1_000n, 10_000n), 10_000n, 1_000n);
    expect(await trade(GOLD, HOST)).to.equal(expected);
    expect(reviews.map((review) => [paidIn(review), review.arrives, review.warning])).to.deep.equal([
      ["1 GOLD", `${ethers.formatEther(expected - expected / 200n)} HOST or more`, undefined],
    ]);
    expect(await gold.allowance(user.address, router)).to.equal(0);
  });

  it("warns of a price impact above 3%, which the swap task rejects without --high-impact", async () => {
    const { trade, BNB, COS, reviews, file } = await setup();
    expect(await trade(BNB, COS, 3n * ONE)).to.equal(outOf(3n * ONE, 100n, 1_000n));
    expect(reviews[0]?.warning).to.contain("3.2%");
    expect(await errorMessageOf(run(file, "swap", { sell: "COS", buy: "BNB", amount: "50" }))).to.contain(
      "--high-impact",
    );
  });

  it("fails with PRICE_MOVED if the swap is front-run, and with SWAP_EXPIRED after its deadline", async () => {
    const { trade, COS, GOLD, script, file } = await setup();
    script.review = () => run(file, "swap", { sell: "COS", buy: "GOLD", amount: "500", highImpact: true });
    expect(await trade(COS, GOLD)).to.equal("PRICE_MOVED");
    script.review = () => time.increase(SWAP_SECONDS + 1n);
    expect(await trade(GOLD, COS)).to.equal("SWAP_EXPIRED");
    expect(await errorMessageOf(run(file, "swap:pool", { token: "GOLD", amount: "1", cos: "10" }))).to.contain(
      "another price",
    );
  });

  it("swaps a fee-on-transfer token only if the fee is within the slippage tolerance", async () => {
    const { trade, COS, HOST, hostile, file } = await setup();
    await hostile.setFee(200);
    expect([await trade(COS, HOST), await trade(HOST, COS)]).to.deep.equal(["LESS_THAN_QUOTED", "LESS_THAN_QUOTED"]);
    expect(await errorMessageOf(run(file, "swap", { sell: "COS", buy: HOST.address, amount: "1" }))).to.contain(
      "--slippage",
    );
    expect(await trade(HOST, COS, ONE, 300n)).to.equal(outOf((98n * ONE) / 100n, 1_000n, 10_000n));
  });

  it("requests no signature if a token is frozen, paused or has no pool, or if the amount would buy nothing", async () => {
    const { trade, COS, GOLD, HOST, gold, user, site, prompts, listed } = await setup();
    expect(await trade(COS, listed((await ethers.deployContract("HostileERC20Mock")).target, "NEW"))).to.equal(
      "NO_POOL",
    );
    expect(await trade(HOST, GOLD, 1n)).to.equal("BAD_AMOUNT");
    for (const account of [user.address, ...(await offerFor(site, COS, GOLD, ONE)).pools]) {
      await gold.setFrozenTokens(account, PLENTY);
    }
    expect([await trade(GOLD, COS), await trade(COS, GOLD)]).to.deep.equal([
      "ERC7943InsufficientUnfrozenBalance",
      "POOL_BLOCKED",
    ]);
    await gold.setFrozenTokens(user.address, 0);
    await gold.pause();
    expect(await trade(GOLD, COS)).to.equal("EnforcedPause");
    expect(prompts).to.deep.equal([]);
  });

  it("are indexed as one event per swap, even across two pools or into BNB, and not at all for unlisted tokens", async () => {
    const { trade, BNB, COS, GOLD, HOST, router, user, site } = await setup();
    const fromBlock = (await ethers.provider.getBlockNumber()) + 1;
    const bought = await trade(BNB, GOLD);
    const { amountOut } = await offerFor(site, GOLD, BNB, ONE);
    await trade(GOLD, BNB);
    await trade(HOST, COS);
    const [cos = "", gold = "", to] = [COS, GOLD, user].map(({ address }) => address.toLowerCase());
    const logsOf = async (address: string[]) =>
      (await ethers.provider.getLogs({ fromBlock, address })).map((log) => ({
        ...log,
        address: log.address.toLowerCase(),
        blockNumber: BigInt(log.blockNumber),
        logIndex: log.index,
      }));
    const swaps = new Swaps(router.toLowerCase(), cos);
    const client = new SwapRouter(router, cos, (to, data) => ethers.provider.call({ to, data }));
    const pools = await swaps.poolsIn(await logsOf([cos, gold]), (token) => token === gold, client);
    expect(
      swaps.join(await logsOf([cos, gold, ...pools])).flatMap((log) => decodeLog(SWAPPED, log)?.args ?? []),
    ).to.deep.equal([
      { to, tokenIn: ZeroAddress, amountIn: `${ONE}`, tokenOut: gold, amountOut: `${bought}` },
      { to, tokenIn: gold, amountIn: `${ONE}`, tokenOut: ZeroAddress, amountOut: `${amountOut}` },
    ]);
  });

  it("are unavailable without a swap router, and a wrong router address fails the deployment's checks", async () => {
    const { before, deployment, file, user, COS, router } = await setup();
    expect(accountScene(before).site.home.optional).to.not.have.property("SwapRouter");
    const other = { ...before.parameters, apps: { ...before.parameters.apps, swap: { address: COS.address } } };
    const different = await differences({ deployment: { ...deployment, parameters: other }, file });
    expect(different.find(({ expected }) => expected === COS.address)?.found).to.equal(router);
    const mistakes = [
      ["SWAP_ROUTER", { swap: { address: COS.address } }],
      ["SWAP_ROUTER", { swap: { address: user.address } }],
      ["EAS", { eas: { address: router } }],
    ] as const;
    for (const [key, named] of mistakes) {
      const parameters = { ...other, apps: named };
      const checked = preflight({ deployer: before.deploymentFile.deployer, provider: ethers.provider, parameters });
      expect(await checked.catch((error: unknown) => error)).to.include({ key });
    }
  });
});
