import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { zeroPadValue, toBeHex } from "ethers";
import { BNB, EPOCH, POOL, at, begin, now, startOf } from "../../support/contracts/revenue";
import { GAME_CREDITOR_ROLE, RAKE_BPS, WAGER, deployGames, play, scripted } from "../../support/contracts/gamesFixture";

const SALE = 10_000n;
const RECEIVER = "0x4000000000000000000000000000000000000004";

const loaded = () => loadFixture(deployGames);

describe("GameRevenue", () => {
  describe("credit, which pays in a game's revenue", () => {
    it("reverts unless the caller has the creditor role or is the game's developer or operator", async () => {
      const { revenue, alice, registry, developer } = await loaded();
      await expect(revenue.connect(alice).credit(1, BNB, SALE, { value: SALE }))
        .to.be.revertedWithCustomError(revenue, "AccessManagedUnauthorized")
        .withArgs(alice);
      await registry.connect(developer).setOperator(1, alice, true);
      await revenue.connect(alice).credit(1, BNB, SALE, { value: SALE });
      await registry.connect(alice).registerGame((await registry.gameOf(1)).rules, 0, 1_000_000, "", 0);
      await expect(revenue.connect(developer).credit(2, BNB, SALE, { value: SALE }))
        .to.be.revertedWithCustomError(revenue, "AccessManagedUnauthorized")
        .withArgs(developer);
    });

    it("reverts with UnknownGame for an unknown game, even if the caller has the creditor role", async () => {
      const { revenue, manager, registry, alice } = await loaded();
      await manager.grantRole(GAME_CREDITOR_ROLE, alice, 0);
      await expect(revenue.connect(alice).credit(2, BNB, SALE, { value: SALE }))
        .to.be.revertedWithCustomError(registry, "UnknownGame")
        .withArgs(2);
    });

    it("reverts with RevenueValueMismatch if the BNB sent differs from the amount, or is sent with a token payment", async () => {
      const { revenue, developer, gold } = await loaded();
      await expect(revenue.connect(developer).credit(1, BNB, SALE, { value: SALE - 1n }))
        .to.be.revertedWithCustomError(revenue, "RevenueValueMismatch")
        .withArgs(SALE - 1n, SALE);
      await expect(revenue.connect(developer).credit(1, gold, SALE, { value: SALE }))
        .to.be.revertedWithCustomError(revenue, "RevenueValueMismatch")
        .withArgs(SALE, 0);
    });

    it("reverts for a zero amount, or for a token that the revenue splitter does not allow", async () => {
      const { revenue, splitter, developer, gold } = await loaded();
      await expect(revenue.connect(developer).credit(1, BNB, 0))
        .to.be.revertedWithCustomError(splitter, "NothingReceived")
        .withArgs(BNB);
      await splitter.setTokenAllowed(gold, false);
      await gold.mint(developer, SALE);
      await gold.connect(developer).approve(revenue, SALE);
      await expect(revenue.connect(developer).credit(1, gold, SALE))
        .to.be.revertedWithCustomError(splitter, "TokenNotAllowed")
        .withArgs(gold);
      expect(await gold.balanceOf(developer)).to.equal(SALE);
    });

    it("splits BNB and token revenue by the game's shares, even for a retired game, and keeps no balance", async () => {
      const { revenue, registry, splitter, developer, alice, gold } = await loaded();
      await registry.setShares(0, 10_000, 0);
      await registry.connect(developer).setOperator(1, alice, true);
      await registry.connect(developer).retire(1);
      await gold.connect(alice).approve(revenue, SALE);
      for (const token of [BNB, await gold.getAddress()]) {
        const value = token === BNB ? SALE : 0n;
        const sent = revenue.connect(alice).credit(1, token, SALE, { value });
        await expect(sent).to.emit(revenue, "GamePaid").withArgs(1, alice, token, SALE);
        const source = zeroPadValue(toBeHex(1), 32);
        const epoch = (await now()) / EPOCH;
        await expect(sent)
          .to.emit(splitter, "RevenueCredited")
          .withArgs(source, token, developer, epoch, 7_000, 1_000, 1_200, 800);
        expect(await splitter.owed(developer, token)).to.equal(7_000);
      }
      expect(await ethers.provider.getBalance(revenue)).to.equal(0);
      expect(await gold.balanceOf(revenue)).to.equal(0);
      expect(await gold.allowance(revenue, splitter)).to.equal(0);
    });

    it("credits only the amount actually received of a fee-on-transfer token", async () => {
      const { revenue, splitter, registry, developer, alice, gold } = await loaded();
      await registry.connect(developer).setOperator(1, alice, true);
      await gold.connect(alice).approve(revenue, SALE);
      await gold.setFee(1_000);
      await expect(revenue.connect(alice).credit(1, gold, SALE))
        .to.emit(revenue, "GamePaid")
        .withArgs(1, alice, gold, 9_000);
      expect(await splitter.outstanding(gold)).to.equal(8_100);
      expect(await gold.balanceOf(revenue)).to.equal(0);
    });

    it("forwards only the credited amount, and not tokens that were sent to the contract directly", async () => {
      const { revenue, splitter, registry, developer, alice, gold } = await loaded();
      await registry.connect(developer).setOperator(1, alice, true);
      await gold.mint(revenue, 77n);
      await gold.connect(alice).approve(revenue, SALE);
      await revenue.connect(alice).credit(1, gold, SALE);
      expect(await splitter.outstanding(gold)).to.equal(SALE);
      expect(await gold.balanceOf(revenue)).to.equal(77);
    });

    it("blocks a token from reentering credit during a transfer", async () => {
      const { revenue, registry, developer, alice, gold } = await loaded();
      await registry.connect(developer).setOperator(1, alice, true);
      await registry.connect(developer).setOperator(1, gold, true);
      await gold.connect(alice).approve(revenue, SALE);
      await gold.setReaction(revenue, revenue.interface.encodeFunctionData("credit", [1, BNB, SALE]));
      await revenue.connect(alice).credit(1, gold, SALE);
      expect(await gold.reacted()).to.equal(false);
      expect(revenue.interface.parseError(await gold.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
    });
  });
});

describe("Game wagers and revenue, end to end", () => {
  it("pays two players' wagers to the winner, and the rake to the developer, the treasury, BNB stakers and COS stakers", async () => {
    const fixture = await loaded();
    const { engine, splitter, nodes, cosPool, developer, treasury, alice, bob, players, gold } = fixture;
    // One staker in each pool, before and after.
    const node = await begin(nodes, players[5]!);
    const cosPosition = await begin(cosPool, players[6]!);
    const stake = WAGER * 1_000_000n;
    const epoch = (await now()) / EPOCH;
    const sessionId = await play(fixture, { token: gold, stake });
    await engine.connect(alice).playGame(sessionId, scripted("nothing", "nothing", [5_000, 5_000]));
    await engine.connect(bob).playGame(sessionId, scripted("finish", "nothing", [0, 10_000]));

    const rake = (2n * stake * RAKE_BPS) / 10_000n;
    await expect(engine.connect(bob).withdraw(gold, bob)).to.changeTokenBalance(gold, bob, 2n * stake - rake);
    await engine.creditRevenue(1, gold);
    expect(await gold.balanceOf(engine)).to.equal(0);

    const before = await gold.balanceOf(treasury);
    await splitter.payTreasury(gold);
    expect((await gold.balanceOf(treasury)) - before).to.equal(rake / 10n);
    await splitter.connect(developer).withdraw(gold, RECEIVER);
    expect(await gold.balanceOf(RECEIVER)).to.equal((rake * 7n) / 10n);

    // A week later the stakers' part has streamed: 60 % of it to the nodes.
    await at(startOf(epoch + 2n));
    const claims = [
      [POOL.node, node, players[5]!, (rake * 12n) / 100n],
      [POOL.cos, cosPosition, players[6]!, (rake * 8n) / 100n],
    ] as const;
    for (const [pool, position, owner, due] of claims) {
      const had = await gold.balanceOf(owner);
      await splitter.connect(owner).claim(pool, position, gold, owner);
      expect((await gold.balanceOf(owner)) - had).to.be.within(due - 1n, due);
    }
    expect(await gold.balanceOf(splitter)).to.be.at.most(2n);
  });
});
