import { join } from "node:path";
import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, getBytes, parseEther } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { ROLES } from "../../../deploy/roles/roles";
import { certificateDigest } from "../../../protocol/layer2/batches/certificate";
import { ORDER_TYPES, SIDE, marketDomain, writeOrderFile } from "../../../protocol/game/marketOrder";
import type * as api from "../../../protocol/api/indexerApi";
import type { GameBoard } from "../../../sdk/games/gameBoard";
import { liarsDice, ownDice } from "../../../sdk/games/liarsDice";
import { rockPaperScissors } from "../../../sdk/games/rockPaperScissors";
import type { OperatorMock } from "../../../typechain-types";
import { playedGame } from "../../../web/src/features/play/replay/gameFrames";
import { idOf, params } from "../../support/contracts/assets";
import { deploy, signDigest } from "../../support/contracts/crosschain";
import { REMOTE_CHAIN, attesters, deployRunningHome, parts } from "../../support/scenes/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { Layer2, commit, type RollupFixture } from "../../support/layer2/rollup";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";
import { LANE, messagesEvidence, signedRotation } from "../../support/contracts/validators";
import { expectDeepEqual } from "../../support/expectDeepEqual";
import { scaled } from "../../support/operationCount";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

describe("Indexer: a full BSC deployment", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let indexer: RunningIndexer;
  let isDead = false;
  /** Input that the endpoint gives for every transaction. */
  let falseInput: string | undefined;
  const caughtUp = async () => indexer.reached(await ethers.provider.getBlockNumber());

  before(async () => {
    deployment = await deployRunningHome();
    endpoint = await startInProcessEndpoint((method, result, [filter]) => {
      // The deployment has far more contracts, so every test also shows that the indexer divides its filter.
      if (method === "eth_getLogs" && [(filter as { address: unknown }).address].flat().length > 10) {
        throw new Error("at most 10 entries");
      }
      if (isDead) throw new Error("secret-key is out of service");
      const isChanged = falseInput !== undefined && method === "eth_getTransactionByHash";
      return isChanged ? { ...(result as object), input: falseInput } : result;
    });
    indexer = await runIndexer([
      { name: "home", deploymentFile: deployment.deploymentFile, rpcUrls: [endpoint.url], finality: "latest" },
    ]);
    await indexer.reached(await ethers.provider.getBlockNumber());
  });
  after(async () => {
    await indexer.stop();
    await endpoint.stop();
  });

  it("indexes every log of every deployed contract", async () => {
    const address = Object.values(deployment.deploymentFile.contracts).map((contract) => contract.address);
    const logs = await ethers.provider.getLogs({ address, fromBlock: 0 });
    const csv = await (await indexer.request("/events?format=csv")).text();
    expect(csv.trim().split("\r\n")).to.have.length(logs.length + 1);
  });

  it("indexes every block even if the RPC endpoint rejects any response with more than one log [INDEXER-7]", async () => {
    const capped = await startInProcessEndpoint((method, result) => {
      if (method !== "eth_getLogs" || (result as unknown[]).length < 2) return result;
      throw new Error("query returned more than 1 results");
    });
    const { contracts } = deployment.deploymentFile;
    const { Gateway, ValidatorRegistry, COSToken } = contracts;
    const deploymentFile = {
      ...deployment.deploymentFile,
      contracts: scaled<object>({ Gateway, ValidatorRegistry, COSToken }, contracts),
    };
    async function eventsFrom({ url }: InProcessEndpoint): Promise<readonly api.IndexedEvent[]> {
      const other = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [url], finality: "latest" }]);
      try {
        await other.reached(await ethers.provider.getBlockNumber());
        return (await other.get<api.Page<api.IndexedEvent>>("/events?limit=100")).rows;
      } finally {
        await other.stop();
      }
    }
    const events = await eventsFrom(capped).finally(() => capped.stop());
    const blocks = new Set(events.map(({ block }) => block));
    expect(blocks.size, "a block has several logs").to.be.below(events.length);
    expectDeepEqual(events, await eventsFrom(endpoint));
  });

  it("stores each block once if another indexer stores it while this one reads it [INDEXER-2]", async () => {
    let isReading = false;
    let mayContinue = false;
    const slow = await startInProcessEndpoint(async (method, result) => {
      if (method !== "eth_getLogs") return result;
      isReading = true;
      await until("the other indexer has stored the blocks", () => mayContinue);
      return result;
    });
    const { Gateway, COSToken } = deployment.deploymentFile.contracts;
    const deploymentFile = { ...deployment.deploymentFile, contracts: { Gateway, COSToken } };
    const store = { sqlite: join(temporaryFolder("index-"), "shared.sqlite") };
    const start = ({ url }: InProcessEndpoint) =>
      runIndexer([{ name: "home", deploymentFile, rpcUrls: [url], finality: "latest" }], { store });
    const contentOf = async (of: RunningIndexer) => [await of.get("/events?limit=100"), await of.get("/tokens")];

    const late = await start(slow);
    try {
      await until("the late indexer reads logs", () => isReading);
      const first = await start(endpoint);
      const stored = await first
        .reached(await ethers.provider.getBlockNumber())
        .then(() => contentOf(first))
        .finally(() => first.stop());
      mayContinue = true;
      await ethers.provider.send("evm_mine", []);
      await late.reached(await ethers.provider.getBlockNumber());
      expectDeepEqual(await contentOf(late), stored);
      expect(late.warnings.filter((line) => !line.includes('"retriable":true'))).to.deep.equal([]);
    } finally {
      mayContinue = true;
      await late.stop();
      await slow.stop();
    }
  });

  it("lists validators with their collateral, staking positions and concentration, and the supply of COS", async () => {
    const { validators, spreads } = await indexer.until<api.Validators>(
      "four validators are listed",
      "/validators",
      (found) => found.validators.length === 4,
    );
    expect(validators[0]).to.include({
      status: "active",
      deposit: `${await deployment.nodeStaking!.CORE_PRICE()}`,
      missed: 0,
    });
    expect(spreads.map(({ parties }) => parties)).to.deep.equal([4, 1, 0, 4, 0]);
    expect(spreads[0]).to.include({ largestBps: 2_500, third: 2, twoThirds: 3 });
    expect(await indexer.get(`/addresses/${validators[0]?.operator}/positions`)).to.nested.include({
      "rows.length": 1,
      "rows[0].isCore": true,
      "rows[0].isClosed": false,
    });
    expect((await indexer.get<api.Supply[]>("/tokens"))[0]).to.include({
      symbol: "COS",
      backing: `${await deployment.token!.cos.totalSupply()}`,
      verdict: "balanced",
    });
  });

  it("lists the roles granted at deployment, and an admin call while it is scheduled", async () => {
    const { accessManager: manager, gateway } = deployment;
    const { multisig } = await parts();
    const data = gateway.interface.encodeFunctionData("unpauseLane", [REMOTE_CHAIN]);
    await manager.connect(multisig).schedule(gateway, data, 0);
    const [chain] = await indexer.until<api.Roles[]>(
      "the scheduled call is listed",
      "/roles",
      ([first]) => first?.scheduled[0]?.call === "Gateway.unpauseLane",
    );
    expect(chain?.roles.map(({ name, members }) => [name, members.length])).to.deep.equal(
      ROLES.map(({ name, members }) => [name, members.length]),
    );
    expect(chain?.roles.find(({ name }) => name === "RECOVERY")).to.deep.nested.include({
      "members[0].delaySeconds": 60,
      functions: [
        "AccessManager.replaceGuardian",
        "GameRegistry.reinstate",
        "Gateway.raiseFloor",
        "Gateway.restoreEpoch",
        "Gateway.unpauseLane",
        "RollupVault.resumeDeposits",
      ],
    });
    await manager.connect(multisig).cancel(multisig, gateway, data);
    await indexer.until<api.Roles[]>("no call is scheduled", "/roles", ([first]) => first?.scheduled.length === 0);
  });

  it("drops scheduled calls after cancelAll, but lists calls that are scheduled afterward", async () => {
    const manager = deployment.accessManager.connect((await parts()).multisig);
    const { gateway } = deployment;
    const unpause = (chainId: number): string => gateway.interface.encodeFunctionData("unpauseLane", [chainId]);
    const scheduled = (...calls: string[]) =>
      indexer.until<api.Roles[]>(
        "the scheduled calls are listed in order",
        "/roles",
        ([first]) => first?.scheduled.map(({ data }) => data).join() === calls.join(),
      );
    await manager.schedule(gateway, unpause(1), 0);
    await scheduled(unpause(1));
    await manager.cancelAll(deployment.parameters.multisig);
    await manager.schedule(gateway, unpause(2), 0);
    await scheduled(unpause(2));
    await manager.cancelAll(deployment.parameters.multisig);
    await scheduled();
  });

  it("serves indexed data while its RPC endpoint is down, and does not leak the endpoint's error text", async () => {
    isDead = true;
    const body = JSON.stringify({ method: "eth_getBlockByNumber", params: ["latest", false] });
    const response = await indexer.request("/chains/31337/rpc", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    expect(response.status).to.equal(503);
    expect(await response.text()).not.to.contain("secret-key");
    expect((await indexer.get<api.Validators>("/validators")).validators).to.have.length(4);
    isDead = false;
    await ethers.provider.send("evm_mine", []);
    await indexer.reached(await ethers.provider.getBlockNumber());
  });

  describe("marketplace orders and quests", () => {
    const item = idOf("item", 1n);
    let maker: HardhatEthersSigner;

    before(async () => {
      const { registry, assets } = deployment.games!;
      maker = await ethers.getSigner((await registry.gameOf(1)).developer);
      await assets.connect(maker).defineItem(1, params());
    });

    it("lists a seller's orders, cheapest first, until they are filled, canceled or expired", async () => {
      const { assets, marketplace: market } = deployment.games!;
      const [seller, buyer] = (await ethers.getSigners()).slice(-2) as [HardhatEthersSigner, HardhatEthersSigner];
      const venue = { chainId: 31_337n, market: `${market.target}` };
      const expiry = BigInt(await time.latest()) + 600n;
      const orderAt = (unitPrice: bigint) => ({
        side: SIDE.ask,
        maker: seller.address,
        taker: ZeroAddress,
        id: item,
        amount: 1n,
        token: ZeroAddress,
        unitPrice,
        maxFeeBps: 1_000n,
        expiry,
        salt: 0n,
        counter: 0n,
      });
      const post = async (price: bigint, signer = seller): Promise<string> => {
        const order = orderAt(price);
        const signature = await signer.signTypedData(marketDomain(venue), ORDER_TYPES, order);
        const sent = { method: "POST", headers: { "content-type": "application/json" } };
        return (
          await indexer.request("/orders", { ...sent, body: writeOrderFile({ venue, order, signature }) })
        ).text();
      };
      const open = () => caughtUp().then(() => indexer.get<api.IndexedOrder[]>(`/items/${item}/orders`));
      await assets.connect(seller).setApprovalForAll(market, true);
      expect(await post(5n)).to.contain("does not own the item");
      await assets.connect(maker).mint(seller, item, 2);
      expect(await post(5n, buyer)).to.contain("BAD_ORDER");
      for (let price = 24n; price >= 5n; price--) expect(await post(price)).to.contain("hash");
      expect(await post(4n)).to.contain("TOO_MANY_ORDERS");
      const [cheapest] = await open();
      await market.connect(buyer).fill(cheapest!.order, cheapest!.signature, 1, { value: 5 });
      await market.connect(seller).cancel([orderAt(6n)]);
      expect((await open()).map(({ order }) => order.unitPrice).slice(0, 2)).to.deep.equal(["7", "8"]);
      await time.increase(600);
      await caughtUp();
      expect(await indexer.get(`/addresses/${seller.address}/orders`)).to.deep.equal([]);
    });

    it("rejects orders that no real buyer could fill, and still lists a valid order behind 12 cheaper ones that lost their approval", async () => {
      const { assets, marketplace: market } = deployment.games!;
      const [thief, honest] = (await ethers.getSigners()).slice(-4) as [HardhatEthersSigner, HardhatEthersSigner];
      const venue = { chainId: 31_337n, market: `${market.target}` };
      const now = BigInt(await time.latest());
      const post = async (signer: HardhatEthersSigner, unitPrice: bigint, changes = {}): Promise<number> => {
        const order = {
          side: SIDE.ask,
          maker: signer.address,
          taker: ZeroAddress,
          id: item,
          amount: 1n,
          token: ZeroAddress,
          unitPrice,
          maxFeeBps: 1_000n,
          expiry: now + 900n,
          salt: 0n,
          counter: 0n,
          ...changes,
        };
        const signature = await signer.signTypedData(marketDomain(venue), ORDER_TYPES, order);
        const sent = { method: "POST", headers: { "content-type": "application/json" } };
        return (await indexer.request("/orders", { ...sent, body: writeOrderFile({ venue, order, signature }) }))
          .status;
      };
      const prices = async () =>
        (await caughtUp().then(() => indexer.get<api.IndexedOrder[]>(`/items/${item}/orders`))).map(
          ({ order }) => order.unitPrice,
        );
      const wallet = await ethers.deployContract("AssetWalletMock", [thief]);
      await setBalance(`${wallet.target}`, parseEther("100"));
      for (const holder of [thief, honest, await ethers.getImpersonatedSigner(`${wallet.target}`)]) {
        await assets.connect(maker).mint(holder, item, 1);
        await assets.connect(holder).setApprovalForAll(market, true);
      }
      await caughtUp();
      for (const changes of [
        { taker: `0x${"dead".padStart(40, "0")}` },
        { expiry: now + 100n },
        { maker: wallet.target },
      ]) {
        expect(await post(thief, 1n, changes), Object.keys(changes)[0]).to.equal(400);
      }
      for (let price = 1n; price <= 12n; price++) expect(await post(thief, price)).to.equal(200);
      expect(await post(honest, 50n, { maxFeeBps: await market.feeBps() })).to.equal(200);
      await assets.connect(thief).setApprovalForAll(market, false);
      expect(await prices()).to.deep.equal(["50"]);
      // They hold again with the approval, so their maker must find them to cancel them.
      expect(await indexer.get(`/addresses/${thief.address}/orders`)).to.have.length(12);

      const { multisig } = await parts();
      const data = market.interface.encodeFunctionData("setFee", [1_000]);
      const [, delay] = await deployment.accessManager.canCall(multisig, market, data.slice(0, 10));
      if (delay > 0n) {
        await deployment.accessManager
          .connect(multisig)
          .schedule(market, data, 0)
          .then(() => time.increase(delay));
      }
      expect(await prices()).to.deep.equal(["50"]);
      await market.connect(multisig).setFee(1_000);
      expect(await prices()).to.deep.equal([]);
    });

    it("returns a game's quests, and a player's claimed rewards and achievements", async () => {
      const { registry, quests } = deployment.games!;
      const player = `0x${"5".repeat(40)}`;
      const until = (await time.latest()) + 600;
      await registry.connect(maker).setOperator(1, quests, true);
      await quests
        .connect(maker)
        .defineQuest({ gameId: 1, until, played: 0, won: 0, claims: 3, achievements: 4, item, amount: 2 });
      for (const bits of [4, 1]) await quests.connect(maker).grantAchievements(1, player, bits);
      await quests.claimQuest(1, player, []);
      await caughtUp();
      expect(await indexer.get(`/games/1/quests?player=${player}`)).to.deep.equal({
        quests: [{ id: 1, until, played: 0, won: 0, achievements: "4", item: `${item}`, amount: "2", left: 2 }],
        claimed: [1],
        achievements: "5",
      });
    });
  });

  describe("game replays", () => {
    const kept = new Map<string, string>();
    const secrets = {
      keep: async (name: string, secret: string) => void kept.set(name, secret),
      find: async (name: string) => kept.get(name),
    };

    /** Starts a session on layer 1. `choose` makes a choice, and all moves that follow without one. */
    async function sitDown<View, Choice>(gameId: number, board: GameBoard<View, Choice>, seats: number, setup: string) {
      const { engine } = deployment.games!;
      const [host, ...guests] = (await parts()).operators.slice(0, seats);
      const terms = { setup, players: seats, token: ZeroAddress, stake: 0, invited: [] };
      await engine.connect(host).createGame(gameId, { ...terms, moveSeconds: 3_600, lifeSeconds: 720_000 });
      const id = await engine.sessionCount();
      for (const guest of guests) await engine.connect(guest).joinGame(id);
      const view = async () => board.read(getBytes(await engine.stateOf(id)));
      const play = (seat: number, move: Uint8Array) => engine.connect([host, ...guests][seat]).playGame(id, move);
      async function followUp(): Promise<void> {
        const now = await view();
        const [seat] = board.waitingFor(now);
        const move = seat === undefined ? undefined : await board.followUp(now, seat, secrets);
        if (move !== undefined) await play(seat!, move).then(followUp);
      }
      await followUp();
      return {
        view,
        choose: async (seat: number, choice: Choice) =>
          play(seat, await board.move(await view(), seat, choice, secrets)).then(followUp),
        miss: () => time.increase(3_601).then(() => engine.expireGame(id)),
        frames: () =>
          caughtUp().then(async () => (await playedGame({ origin: indexer.url, fetcher: fetch }, `${id}`)).frames),
      };
    }

    it("returns the moves of a rock, paper, scissors game with a drawn round and a missed deadline", async () => {
      const table = await sitDown(2, rockPaperScissors, 2, "0x");
      await table.choose(0, "rock");
      await table.choose(1, "paper");
      await table.choose(1, "scissors");
      await table.choose(0, "scissors");
      await table.choose(0, "rock");
      await table.miss();
      const frames = await table.frames();
      expect(frames.map(({ seat }) => seat)).to.deep.equal([undefined, 0, 1, 0, 1, 1, 0, 0, 1, 0, undefined]);
      expect(frames.slice(-2).map(({ shares }) => shares)).to.deep.equal([null, [10_000, 0]]);
    });

    it("returns the moves of a three-player Liar's Dice game, including the dice revealed at a showdown", async () => {
      const table = await sitDown(3, liarsDice, 3, "0x02");
      const bidding = await table.view();
      const dice = await Promise.all([0, 1, 2].map(async (seat) => (await ownDice(bidding, seat, secrets))!));
      await table.choose(0, { quantity: 2, face: 4 });
      await table.choose(1, "doubt");
      await table.miss();
      const frames = await table.frames();
      expect(liarsDice.read(getBytes(frames.at(11)!.state)).showdown).to.deep.include({
        quantity: 2,
        face: 4,
        hands: dice,
      });
      expect(liarsDice.read(getBytes(frames.at(-1)!.state))).to.deep.equal(await table.view());
    });
  });

  describe("after validators are slashed", () => {
    const keys = attesters();
    const newest = async () =>
      (await caughtUp().then(() => indexer.get<api.Page<api.IndexedSlashing>>("/slashings"))).rows[0]!;
    const statementsOf = ({ key }: api.IndexedSlashing) => indexer.get<api.Statements>(`/slashings/${key}/statements`);
    const statusOf = async ({ key }: api.IndexedSlashing) =>
      (await indexer.request(`/slashings/${key}/statements`)).status;

    it("lists a slashing with the lost collateral and delegations, and the two lane headers that proved it", async () => {
      const { operators, multisig } = await parts();
      const operator = (await operators[0]!.getAddress()).toLowerCase();
      const { cos, ecosystemVault } = deployment.token!;
      await setBalance(String(ecosystemVault.target), parseEther("1"));
      await cos
        .connect(await ethers.getImpersonatedSigner(String(ecosystemVault.target)))
        .transfer(multisig, parseEther("1000"));
      await cos.connect(multisig).approve(deployment.delegation!, parseEther("1000"));
      await deployment.delegation!.connect(multisig).delegate(operator, parseEther("1000"));
      const [target, first, second] = messagesEvidence(keys[0]!);
      const { hash: transaction } = await deployment.slashing!.proveMessages(target, first, second);
      const slashing = await newest();
      expect(slashing).to.include({ operator, signer: keys[0]!.address.toLowerCase(), offence: 0, transaction });
      expect(slashing).to.include({ deposit: `${parseEther("100")}`, bond: `${parseEther("200")}` });
      expect(await indexer.get(`/slashings/${slashing.key}`)).to.deep.equal(slashing);
      expect((await statementsOf(slashing)).map(({ content, signature }) => [content.acc, signature])).to.deep.equal(
        [first, second].map(({ header, signature }) => [header.acc, signature]),
      );
      const { validators } = await indexer.until<api.Validators>(
        "a validator is listed as slashed",
        "/validators",
        (all) => all.validators.some(({ status }) => status === "slashed"),
      );
      expect(validators[0]).to.include({ operator, status: "slashed", deposit: "0" });
    });

    it("keeps the start time of the too-few-validators warning (SIGNERS_FEW) when it rereads the validators", async () => {
      const { time: since } = await newest();
      // Without an event they are read again after five minutes.
      await time.increase(300);
      await indexer.until<api.Validators>("the validators are read again", "/validators", (read) => read.time > since);
      expect((await indexer.get<api.Condition[]>("/operations")).find(({ code }) => code === "SIGNERS_FEW")).to.include(
        {
          since,
        },
      );
    });

    it("responds with 404 for a slashing's signed evidence if the RPC endpoint returns forged calldata", async () => {
      const slashing = await newest();
      const encode = (...call: Parameters<typeof messagesEvidence>) =>
        deployment.slashing!.interface.encodeFunctionData("proveMessages", [...messagesEvidence(...call)]);
      for (falseInput of [encode(keys[0]!, 2n), encode(keys[1]!), encode(keys[0]!).slice(0, 200)]) {
        expect(await statusOf(slashing)).to.equal(404);
      }
      falseInput = undefined;
      expect(await statusOf(slashing)).to.equal(200);
    });

    it("shows two conflicting signer sets as a slashing's evidence, but responds with 404 if the proof was sent through a contract", async () => {
      const rotation = { epoch: 2n, validUntil: 1n, signers: [keys[1]!.address] };
      const both = [rotation, { ...rotation, validUntil: 2n }].map((each) => signedRotation(keys[1]!, each));
      await deployment.slashing!.proveRotations(LANE, both[0]!, both[1]!);
      expect(await newest()).to.include({ offence: 3, bond: "0" });
      expect((await statementsOf(await newest()))[1]?.content).to.deep.equal({
        epoch: "2",
        validUntil: "2",
        signers: [keys[1]!.address.toLowerCase()],
        chainId: `${LANE.chainId}`,
        gateway: LANE.gateway.toLowerCase(),
      });
      const data = deployment.slashing!.interface.encodeFunctionData("proveMessages", [...messagesEvidence(keys[2]!)]);
      await (await deploy<OperatorMock>("OperatorMock", [])).execute(deployment.slashing!, data);
      expect(await newest()).to.include({ signer: keys[2]!.address.toLowerCase() });
      expect(await statusOf(await newest())).to.equal(404);
    });

    it("shows the certificate for an invalid batch as the evidence for its slashing", async () => {
      const { rollup, certificateSlashing } = deployment.rollup!;
      const { sequencer, user: prover } = await parts();
      const { block } = deployment.deploymentFile.contracts.Rollup!;
      const at = BigInt((await ethers.provider.getBlock(block))!.timestamp);
      const beginning = {
        number: 0n,
        parent: ZeroHash,
        state: { root: ZeroHash, nextLeaf: 1, queue: 0n, work: 0n },
        time: at,
        queueTime: at,
        postedAt: at,
        blockNumber: BigInt(block),
        poster: ZeroAddress,
        mode: 0,
        segments: 0,
        data: ZeroHash,
      };
      const needed: Partial<RollupFixture> = { rollup, sequencer, prover, admin: prover, beginning };
      const layer2 = new Layer2(needed as RollupFixture);
      await rollup.connect(sequencer).payBond({ value: await rollup.BOND() });
      const lie = await layer2.post(Layer2.lie(await layer2.draft([Uint8Array.of(0)]), 0));
      await commit(layer2.fixture, lie, 0);
      await rollup.proveFraud(layer2.proofOf(lie, 0, await prover.getAddress()));
      const target = { chainId: 31_337n, rollup: await rollup.getAddress() };
      const signature = signDigest(keys[3]!, certificateDigest({ batchHash: lie.hash, number: 1n, epoch: 1n }, target));
      await certificateSlashing.proveInvalidCertificate(lie.hash, 1, 1, signature);
      expect(await newest()).to.include({ offence: 7 });
      const statements = await statementsOf(await newest());
      expect(statements.map((each) => [each.content.batchHash, each.signature])).to.deep.equal([[lie.hash, signature]]);
    });
  });
});
