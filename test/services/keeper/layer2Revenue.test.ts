import { join } from "node:path";
import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, ZeroAddress, ZeroHash, hexlify, id, parseEther } from "ethers";
import type { IndexedLeaf } from "../../../protocol/api/indexerApi";
import { NO_ADDRESS } from "../../../protocol/layer2/ledger/leaves";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import type { L2Leaf, LeafEvidence } from "../../../sdk/layer2/sequencerApi";
import { SCANNED_LEAVES, layer2RevenueOf } from "../../../services/indexer/api/queries/revenue";
import { Changes } from "../../../services/indexer/changes";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { fieldsOf } from "../../../services/indexer/layer2/layer2Events";
import type { KeeperDeps } from "../../../services/keeper/job";
import type { KeeperConfig } from "../../../services/keeper/keeperConfig";
import { LAYER2_REVENUE_JOB } from "../../../services/keeper/layer2Revenue";
import { openKeeper } from "../../../services/keeper/startKeeper";
import { scripted } from "../../support/contracts/gamesFixture";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { startInProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { NEVER, OPEN_TABLE } from "../../support/layer2/ledger";
import { BNB_ASSET, Bank, GAME, bytesOf, deployVault, somebody } from "../../support/layer2/vault";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { loadSharedFixture } from "../../support/sharedFixture";
import { temporaryFolder } from "../../support/temporaryFolder";

const KEY = new Wallet(id("layer 2 keeper"));
const HOUR_MS = 3_600_000;
const STAKE = parseEther("10");
const alice = somebody(0);
const bob = somebody(1);
/** The leaves that `openBank` creates. */
const LEAF = { aliceBalance: 2, bobBalance: 4, game: 5, item: 6, market: 7 } as const;
const { signal } = new AbortController();

async function openBank() {
  const fixture = await loadSharedFixture(deployVault);
  const bank = new Bank(fixture);
  const studio = fixture.assets.connect(fixture.games.developer);
  const royalty = { royaltyReceiver: somebody(2).address, royaltyBps: 1_000 };
  const item = { kind: 1, unique: false, bound: false, cap: 9, uri: "", ...royalty };
  const crown = await studio.defineItem.staticCall(GAME, item);
  await studio.defineItem(GAME, item);
  await studio.mint(fixture.payer, crown, 1);
  for (const { address } of [alice, bob]) await bank.deposit(BNB_ASSET, 3n * STAKE, address);
  await bank.listGame(BNB_ASSET);
  await bank.depositItems(crown, 1n, alice.address, 1);
  await bank.listItem(crown, BNB_ASSET);
  await bank.post();
  return bank;
}

describe("Keeper: revenue from layer 2", () => {
  let bank: Bank;
  let store: IndexerStore;
  let now: number;
  let nonces: { alice: bigint; bob: bigint };
  /** The leaves whose collection the sequencer was asked for, and those for which it refuses that. */
  let asked: number[];
  let refused: readonly number[];
  /** The number of leaves in the final state. */
  let finalLeaves: number;
  let round: () => Promise<void>;
  const closables: Closable[] = [];

  const sequencer: KeeperDeps["sequencer"] = {
    leaf: async (index) => ({ ...bank.ledger.committedLeaf(index), index }) as L2Leaf,
    async proof(index) {
      const { batch } = bank.layer2.latest;
      return index < finalLeaves ? ({ ...bank.proof(index), batch, hash: ZeroHash } as LeafEvidence) : undefined;
    },
    async submit([bytes = new Uint8Array()]) {
      const requests = [LEAF.game, LEAF.market].map((leaf) => ({ kind: "CollectFees", leaf }) as const);
      const request = requests.find((each) => hexlify(encodeTransaction(each)) === hexlify(bytes))!;
      asked.push(request.leaf);
      if (refused.includes(request.leaf)) return [{ hash: ZeroHash, error: "QUOTA_EXCEEDED", message: "" }];
      await bank.post([alice.key, request, 0n]);
      return [{ hash: ZeroHash, status: "posted", batch: 0n, segment: 0, position: 0, leaves: [] }];
    },
  };

  async function index(leaves: readonly Pick<IndexedLeaf, "index" | "kind" | "fields">[]): Promise<void> {
    const changes = new Changes();
    for (const leaf of leaves) changes.rows.leaves.push([leaf.index, "", JSON.stringify(leaf)]);
    await changes.write(store);
  }

  /** Indexes the ledger, lets time pass, and runs the keeper's next check. */
  async function check(hours = 1): Promise<void> {
    const indexes = Array.from({ length: bank.ledger.nextLeaf - 1 }, (_, at) => at + 1);
    const leaves = indexes.map((at) => ({ at, leaf: bank.ledger.committedLeaf(at) }));
    await index(leaves.map(({ at, leaf }) => ({ index: at, kind: `${leaf?.kind}`, fields: fieldsOf(leaf ?? {}) })));
    now += hours * HOUR_MS;
    await round();
  }

  async function play(stake: bigint): Promise<void> {
    const session = bank.ledger.nextLeaf;
    const setup = bytesOf(scripted("finish", "nothing", [5_000, 5_000]));
    const table = {
      ...OPEN_TABLE,
      game: LEAF.game,
      stake,
      players: 2,
      moveSeconds: 7_200,
      lifeSeconds: 720_000,
      setup,
    };
    await bank.post(
      [alice.key, { kind: "SessionOpen", ...table, balance: LEAF.aliceBalance }, nonces.alice++],
      [bob.key, { kind: "SessionJoin", item: 0, session, balance: LEAF.bobBalance, validUntil: NEVER }, nonces.bob++],
    );
    await bank.post([alice.key, { kind: "SessionSettle", session }, 0n]);
  }

  async function sell(): Promise<void> {
    const terms = { item: LEAF.item, amount: 1n, price: STAKE };
    const offer = { ...terms, receive: LEAF.aliceBalance, market: LEAF.market, until: NEVER, buyer: NO_ADDRESS };
    await bank.post(
      [alice.key, { kind: "ItemOffer", ...offer }, nonces.alice++],
      [bob.key, { kind: "ItemBuy", ...terms, into: 0, pay: LEAF.bobBalance, validUntil: NEVER }, nonces.bob++],
    );
  }

  const credited = (): Promise<bigint> => bank.fixture.games.splitter.outstanding(ZeroAddress);

  beforeEach(async () => {
    bank = await openBank();
    store = await IndexerStore.open({ sqlite: ":memory:" }, "test", () => undefined);
    now = 0;
    nonces = { alice: 0n, bob: 0n };
    asked = [];
    refused = [];
    finalLeaves = 0;
    await setBalance(KEY.address, parseEther("1"));
    const endpoint = await startInProcessEndpoint();
    closables.push({ name: "endpoint", close: () => endpoint.stop() }, { name: "index", close: () => store.close() });
    const vault = await bank.fixture.bank.getAddress();
    const contracts = { ValidatorRegistry: vault, Rollup: vault, RollupVault: vault };
    const site = siteOf({
      chains: [hardhatChain(writeDeploymentFile(31_337, contracts), endpoint.url)],
      sequencer: "http://127.0.0.1:1",
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: { privateKey: KEY.privateKey } },
    });
    const config = { ...(site.keeper as KeeperConfig), sqlite: join(temporaryFolder("keeper-"), "store.sqlite") };
    const log = createLog({ operator: "keeper", level: "silent" }, process.stdout);
    const deps: KeeperDeps = {
      ...(await openKeeper(config, log, systemClock, closables)),
      sequencer,
      clock: { now: () => now, monotonic: () => now, sleep: async () => undefined },
      ask: async <Result>(path: string) => (await layer2RevenueOf(store, Number(path.split("=")[1] ?? 1e15))) as Result,
    };
    const worker = await LAYER2_REVENUE_JOB.open!(deps, vault);
    round = () => worker.round(signal);
  });
  afterEach(async () => {
    for (const { close } of closables.splice(0)) await close();
  });

  it("collects a game's rake and a market's fees, and claims each once when it is final [KEEPER-7]", async () => {
    await play(STAKE);
    await sell();
    await check();
    expect(asked).to.deep.equal([LEAF.game, LEAF.market]);
    await check();
    expect(await credited()).to.equal(0n);
    await bank.finalize();
    finalLeaves = bank.ledger.nextLeaf;
    await check();
    // The rake is 1 BNB and the fee 0.25 BNB, of which 5% repay the cost of posting.
    expect(await credited()).to.equal(parseEther("1.1875"));
    await check(24);
    expect(await bank.fixture.payer.provider?.getTransactionCount(KEY.address)).to.equal(2);
  });

  it("collects a leaf once a day, and neither collects nor claims fees that are not worth their gas [KEEPER-8]", async () => {
    await play(1_000n);
    await check();
    await bank.post([alice.key, { kind: "CollectFees", leaf: LEAF.game }, 0n]);
    await bank.finalize();
    finalLeaves = bank.ledger.nextLeaf;
    await check();
    expect([asked, await credited()]).to.deep.equal([[], 0n]);
    for (let played = 0; played < 2; played++) {
      await play(STAKE);
      await check();
    }
    expect(asked).to.deep.equal([LEAF.game]);
    await check(24);
    expect(asked).to.deep.equal([LEAF.game, LEAF.game]);
  });

  it("finds fees behind a page of other leaves, and retries a refused collection at the next check [KEEPER-9]", async () => {
    await play(STAKE);
    await sell();
    await index(Array.from({ length: SCANNED_LEAVES }, (_, at) => ({ index: 100 + at, kind: "Session", fields: {} })));
    refused = [LEAF.game];
    await check();
    refused = [];
    await check();
    expect(asked).to.deep.equal([LEAF.game, LEAF.market, LEAF.game]);
  });
});
