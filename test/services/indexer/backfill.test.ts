import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Contract, MaxUint256, ZeroAddress, ZeroHash, id, parseEther } from "ethers";
import { artifacts, ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { createSwapRouter } from "../../../devnet/apps/swap/createSwapRouter";
import type { IndexedOrder } from "../../../protocol/api/indexerApi";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { ORDER_TYPES, SIDE, marketDomain, writeOrderFile } from "../../../protocol/game/marketOrder";
import { APPS } from "../../../services/indexer/apps/apps";
import { identityOf } from "../../../services/indexer/indexerIdentity";
import { indexerTables } from "../../../services/indexer/indexerSchema";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { openIndexed } from "../../../services/indexer/database/openIndexed";
import { rebuildIndexer } from "../../../services/indexer/database/rebuildIndexer";
import type { ChainContracts } from "../../../services/indexer/sources";
import { UNLIMITED } from "../../support/contracts/qsc";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { expectDeepEqual } from "../../support/expectDeepEqual";
import { failure } from "../../support/expectError";
import { REMOTE_CHAIN, REMOTE_GATEWAY, deployRunningHome, parts } from "../../support/scenes/deployment";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";
import { startPostgres } from "../../support/store/postgres";
import { until } from "../../support/until";

const COUNTERPART = `0x${"c0".repeat(20)}`;
const RECIPIENT = `0x${"b0".repeat(20)}`;
const OTHER = `0x${"0f".repeat(20)}`;
const ROUTER = [
  "function WETH() view returns (address)",
  "function addLiquidityETH(address, uint256, uint256, uint256, address, uint256) payable",
  "function swapExactETHForTokens(uint256, address[], address, uint256) payable",
];
const ignore = (): void => undefined;

type Config = RunningIndexer["config"];
type Named = Readonly<Record<string, { readonly address: string; readonly block: number }>>;

describe("Indexer: changes to the indexed contracts [INDEXER-10]", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let user: HardhatEthersSigner;
  let lockbox: { readonly address: string; readonly block: number; readonly symbol: string; readonly args: unknown };
  let router: string;
  let parcel: bigint;
  let fresh: Config;
  /** The endpoint has pruned the logs of earlier blocks. */
  let oldestLogs = 0;

  /** Returns the deployment file without some contracts. `Lockbox` and `SwapRouter` can be among the names. */
  function fileWithout(...names: string[]) {
    const keep = (named: Named): Named =>
      Object.fromEntries(Object.entries(named).filter(([name]) => !names.includes(name)));
    return {
      ...deployment.deploymentFile,
      contracts: keep(deployment.deploymentFile.contracts),
      external: keep({ SwapRouter: { address: router, block: lockbox.block } }),
      lockboxes: names.includes("Lockbox") ? [] : [lockbox],
    };
  }

  function start(deploymentFile: object, earlier?: Partial<Config>, chain: object = {}): Promise<RunningIndexer> {
    const settings = earlier && { store: earlier.store };
    return runIndexer(
      [{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest", ...chain }],
      settings,
    );
  }

  async function caughtUp(indexer: RunningIndexer): Promise<void> {
    await indexer.reached(await ethers.provider.getBlockNumber());
    await until(
      "no contract is behind",
      async () => !(await (await fetch(`${indexer.url}/ready`)).text()).includes("backfill"),
      {
        details: () => `${indexer.warnings.at(-1)}`,
      },
    );
  }

  async function index(deploymentFile: object, earlier?: Partial<Config>, chain?: object): Promise<Config> {
    const indexer = await start(deploymentFile, earlier, chain);
    await caughtUp(indexer).finally(() => indexer.stop());
    return indexer.config;
  }

  async function using<Result>({ store: at, chains }: Config, use: (store: IndexerStore) => Promise<Result>) {
    const store = await IndexerStore.open(at, identityOf(chains), ignore, APPS);
    return use(store).finally(() => store.close());
  }

  /** Returns the rows that come from the chain's logs, without the times at which they were read. */
  function rowsOf(config: Config): Promise<string[]> {
    const isPolled = /^indexer_entities \["(cursor|sources|validators|rewards|rollup|shortSince)"/;
    return using(config, async (store) => {
      const lines: string[] = [];
      for (const table of indexerTables(APPS)) {
        const rows = await store.query<object>(`select * from ${table}`);
        lines.push(...rows.map((row) => `${table} ${JSON.stringify(Object.values(row).map(String))}`));
      }
      return lines.flatMap((line) => (isPolled.test(line) ? [] : [line.replace(/,\\"finalAt\\":\d+/, "")])).sort();
    });
  }

  const expectFresh = async (config: Config): Promise<void> =>
    expectDeepEqual(await rowsOf(config), await rowsOf(fresh));

  /** Leaves a database as 3.0.0 wrote it, which recorded only a hash of its configuration. */
  function downgrade(config: Config, chains: readonly ChainContracts[] = config.chains): Promise<void> {
    const followed = chains.map((chain) => [chain.chainId, chain.contracts, chain.external, chain.lockboxes]);
    return using(config, async (store) => {
      await store.query("update indexer_identity set body = ?", [id(JSON.stringify(followed))]);
      await store.query("delete from indexer_entities where kind = 'sources'");
      await store.query("delete from indexer_schema_version where version > 2");
    });
  }

  function remoteChain(address: string): ChainContracts {
    const contracts = { Gateway: { address: address.toLowerCase(), block: 1 } };
    return { chainId: Number(REMOTE_CHAIN), contracts, external: {}, lockboxes: [], lockboxBlocks: {} };
  }

  async function createDeclaredToken(): Promise<void> {
    const { qscFactory, distributions } = deployment;
    await qscFactory.connect((await parts()).multisig).certify(user, 2 ** 40, ZeroHash);
    const allocation = { label: "Team", beneficiary: user, amount: 5n, start: 0, duration: 0, cliff: 0 };
    await distributions!.connect(user).declare("GOLD", [allocation]);
    const roles = { admin: user, adminDelay: 0, freezer: user, pauser: user, banker: user, linker: user };
    const holdings = [{ account: user, amount: 5n }];
    const terms = { name: "Gold", symbol: "GOLD", decimals: 0, homeChainId: 31_337, cap: 0, roles, holdings };
    await qscFactory.connect(user).createQSC(terms, (await artifacts.readArtifact("QSC")).bytecode);
  }

  async function swap(): Promise<void> {
    const { cos } = deployment.token!;
    router = await createSwapRouter((await parts()).deployer);
    const exchange = new Contract(router, ROUTER, user);
    const value = parseEther("1");
    await cos.connect(user).approve(router, MaxUint256);
    await exchange.getFunction("addLiquidityETH")(cos, value, 0, 0, user, MaxUint256, { value });
    const path = [await exchange.getFunction("WETH")(), cos];
    await exchange.getFunction("swapExactETHForTokens")(0, path, user, MaxUint256, { value: 1_000n });
  }

  async function bridge(): Promise<void> {
    const { cos } = deployment.token!;
    const roles = { admin: user.address, adminDelay: 0, pauser: user.address, linker: user.address };
    const links = [{ chainId: REMOTE_CHAIN, counterpart: COUNTERPART, inbound: UNLIMITED }];
    const created = await ethers.deployContract("Lockbox", [cos, deployment.gateway, roles, links]);
    const args = [cos.target, deployment.gateway.target, roles, [{ chainId: 56, counterpart: COUNTERPART }]];
    lockbox = { address: `${created.target}`, block: await ethers.provider.getBlockNumber(), symbol: "COS", args };
    await cos.connect(user).approve(created, MaxUint256);
    await created.connect(user).qcpExchange(interoperableAddress(REMOTE_CHAIN, RECIPIENT), 400n);
  }

  before(async () => {
    deployment = await deployRunningHome();
    user = (await ethers.getSigners()).at(-1)!;
    const { cos, ecosystemVault } = deployment.token!;
    await setBalance(`${ecosystemVault.target}`, parseEther("100"));
    await cos
      .connect(await ethers.getImpersonatedSigner(`${ecosystemVault.target}`))
      .transfer(user, parseEther("5000"));
    const world = deployment.world!.connect(user);
    const assets = deployment.games!.assets.connect(user);
    await cos.connect(user).approve(world, MaxUint256);
    await world.claim(1, 0);
    await world.claim(2, 0);
    parcel = (await world.LAND()) + 2n;
    await assets.safeTransferFrom(user, OTHER, parcel - 1n, 1, "0x");
    await assets.setApprovalForAll(deployment.games!.marketplace, true);
    await createDeclaredToken();
    await swap();
    await bridge();
    endpoint = await startInProcessEndpoint(async (method, result, [filter]) => {
      if (method !== "eth_getLogs" || oldestLogs === 0) return result;
      const { fromBlock, blockHash } = filter as { readonly fromBlock?: string; readonly blockHash: string };
      const block = fromBlock ?? (await ethers.provider.getBlock(blockHash))?.number;
      if (Number(block) < oldestLogs) throw new Error("history has been pruned");
      return result;
    });
    fresh = await index(fileWithout());
  });
  afterEach(() => {
    oldestLogs = 0;
  });
  after(() => endpoint.stop());

  it("backfills an added lockbox like a fresh index, and needs no logs from before its deployment", async () => {
    const earlier = await index(fileWithout("Lockbox"));
    oldestLogs = lockbox.block;
    await expectFresh(await index(fileWithout(), earlier));
    expect((await rowsOf(earlier)).join()).to.contain(`indexer_subjects ["${RECIPIENT}","MessageSent"`);
  });

  it("backfills added applications like a fresh index, although their data depends on the core's events", async () => {
    const earlier = await index(fileWithout("World", "Files", "Distributions", "SwapRouter"));
    await expectFresh(await index(fileWithout(), earlier, { logRange: 40 }));
    const rows = (await rowsOf(earlier)).join().replaceAll("\\", "");
    for (const text of [`"holder":"${OTHER}"`, '"state":"filled"', '"name":"Swapped"']) expect(rows).to.contain(text);
  });

  it("backfills the tokens of an added factory, and a lockbox that only the site lists, in PostgreSQL", async () => {
    const server = await startPostgres();
    try {
      const earlier = await index(fileWithout("Lockbox", "QSCFactory", "Distributions"), {
        store: { postgres: server.url },
      });
      await expectFresh(await index(fileWithout("Lockbox"), earlier, { lockboxes: [lockbox.address] }));
    } finally {
      await server.stop();
    }
  });

  it("converts a database of 3.0.0 while a lockbox and an application are added", async () => {
    const earlier = await index(fileWithout("Lockbox", "World", "Files"));
    await downgrade(earlier);
    await expectFresh(await index(fileWithout(), earlier));
  });

  it("converts a database of 3.0.0 without reading a block again, also while a chain is added", async () => {
    const earlier = await index(fileWithout());
    for (const added of [[], [remoteChain(REMOTE_GATEWAY)]]) {
      await downgrade(earlier);
      await (await openIndexed(earlier.store, [...earlier.chains, ...added], ignore)).close();
      const all = await using(earlier, (store) => store.entitiesUnder("sources"));
      expect([...all.values()].map(({ behind }) => behind)).to.deep.equal([{}, ...added.map(() => ({}))]);
    }
    const token = await using(earlier, (store) => store.entity("token", `31337:${lockbox.address.toLowerCase()}`));
    expect(token?.links).to.deep.equal([`${REMOTE_CHAIN}:${COUNTERPART}`]);
  });

  it("refuses an added chain whose gateway is not the one that the indexed lane leads to", async () => {
    const opening = openIndexed(fresh.store, [...fresh.chains, remoteChain(OTHER)], ignore);
    expect((await failure(opening)).code).to.equal("CONFIG_INVALID");
    expect(await using(fresh, (store) => store.entity("sources", `${REMOTE_CHAIN}`))).to.equal(undefined);
  });

  it("refuses a changed address, and keeps signed orders and layer 2 through the rebuild", async () => {
    const file = fileWithout();
    const replaced = { ...file, contracts: { ...file.contracts, Mutual: { address: OTHER, block: lockbox.block } } };
    const venue = { chainId: 31_337n, market: `${deployment.games!.marketplace.target}` };
    const expiry = BigInt(await time.latest()) + 6_000n;
    const terms = { amount: 1n, token: ZeroAddress, unitPrice: 5n, maxFeeBps: 1_000n, salt: 0n, counter: 0n };
    const order = { side: SIDE.ask, maker: user.address, taker: ZeroAddress, id: parcel, expiry, ...terms };
    const body = writeOrderFile({
      venue,
      order,
      signature: await user.signTypedData(marketDomain(venue), ORDER_TYPES, order),
    });
    const first = await start(replaced);
    const { config } = first;
    try {
      await caughtUp(first);
      const response = await first.request("/orders", {
        method: "POST",
        headers: { "content-type": "application/json" },
        body,
      });
      expect(response.status).to.equal(200);
      expect((await failure(rebuildIndexer(config, false))).code).to.equal("STORE_LOCKED");
    } finally {
      await first.stop();
    }
    const leaves = (): Promise<unknown[]> => using(config, (store) => store.query("select * from indexer_leaves"));
    await using(config, (store) => store.insert("leaves", [[7, OTHER, "{}"]]));
    expect((await failure(start(file, config))).code).to.equal("STORE_INCOMPATIBLE");
    await downgrade(config);
    expect((await failure(start(file, config))).code).to.equal("STORE_INCOMPATIBLE");

    await rebuildIndexer(config, false);
    expect(await leaves()).to.have.length(1);
    await rebuildIndexer(config, true);
    expect(await leaves()).to.have.length(0);
    const rebuilt = await start(file, config);
    const listing = caughtUp(rebuilt).then(() => rebuilt.get<IndexedOrder[]>(`/items/${parcel}/orders`));
    expect(await listing.finally(() => rebuilt.stop())).to.have.length(1);
    const rows = await rowsOf(config);
    expectDeepEqual(
      rows.filter((row) => !/^indexer_entities \["(order|made)"/.test(row)),
      await rowsOf(fresh),
    );
  });

  it("follows new blocks while a backfill fails, and fills the gap of a contract that was left out for a while", async () => {
    const earlier = await index(fileWithout());
    await deployment.world!.connect(user).claim(3, 0);
    await index(fileWithout("World"), earlier);
    oldestLogs = (await ethers.provider.getBlockNumber()) + 1;
    const indexer = await start(fileWithout(), earlier);
    try {
      await until("the backfill fails", () => indexer.warnings.some((line) => line.includes("backfill")));
      await deployment.games!.assets.connect(user).safeTransferFrom(user, OTHER, parcel + 1n, 1, "0x");
      await indexer.reached(await ethers.provider.getBlockNumber());
      oldestLogs = 0;
      await caughtUp(indexer);
    } finally {
      await indexer.stop();
    }
    expectDeepEqual(await rowsOf(earlier), await rowsOf(await index(fileWithout())));
  });
});
