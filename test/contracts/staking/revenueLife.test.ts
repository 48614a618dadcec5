import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { id, parseEther } from "ethers";
import { BNB, EPOCH, POOL, at, deploySplitterOverPools, startOf, type Shares } from "../../support/contracts/revenue";

const GAME = id("tic-tac-toe");
const SALE = parseEther("1000");
/** The nodes' part of a sale: 12 %, with the fixture's split of 60 %. */
const NODES = parseEther("120");
/** The COS pool's part of a sale: 8 %, with the same split. */
const COS_POOL = parseEther("80");
const RECEIVER = "0x2000000000000000000000000000000000000002";
/** Maximum rounding loss of one claim in smallest units: weights and streams here are small. */
const DUST = 2n;

describe("RevenueSplitter: end to end with the real staking pools", () => {
  it("distributes two weeks of a game's sales to the developer, the treasury and BNB and COS stakers, leaving only dust", async () => {
    const fixture = await loadFixture(deploySplitterOverPools);
    const { splitter, address, nodes, cosPool, gold, creditor, developer, treasury, first } = fixture;
    const [alice, bob, carol, dave] = fixture.owners;
    const shares: Shares = { developer, developerBps: 7_000n, stakersBps: 2_000n, treasuryBps: 1_000n };
    const sell = () => splitter.connect(creditor).credit(GAME, gold, SALE, shares);

    // Before the first sale Alice and Bob run a node each, and Carol has staked COS.
    for (const owner of [alice!, bob!]) await nodes.connect(owner).pledge(0, 0, { value: parseEther("1") });
    await cosPool.connect(carol!).pledge(0, parseEther("300"), 0);

    // The first week: a sale in gold and one in BNB. Nothing streams yet.
    await sell();
    await splitter.connect(creditor).credit(GAME, BNB, SALE, shares, { value: SALE });
    await expect(splitter.connect(alice!).claim(POOL.node, 1, gold, RECEIVER)).to.be.revertedWithCustomError(
      splitter,
      "NothingOwed",
    );

    // The second week: the sales stream, and there is another one. In its middle Dave stakes the same amount as Carol.
    await at(startOf(first + 1n) + EPOCH / 2n);
    await cosPool.connect(dave!).pledge(0, parseEther("300"), 0);
    await sell();

    // The third week: the second sale streams. In its middle Carol leaves.
    await at(startOf(first + 2n) + EPOCH / 2n);
    await cosPool.connect(carol!).leave(1);

    // Much later all accounts claim.
    await at(startOf(first + 9n));
    await splitter.closeEpoch(POOL.node, gold, 100);
    const claims = [
      { owner: alice!, pool: POOL.node, position: 1n, token: gold, due: (2n * NODES) / 2n },
      { owner: bob!, pool: POOL.node, position: 2n, token: gold, due: (2n * NODES) / 2n },
      { owner: carol!, pool: POOL.cos, position: 1n, token: gold, due: (COS_POOL * 3n) / 4n + COS_POOL / 4n },
      { owner: dave!, pool: POOL.cos, position: 2n, token: gold, due: COS_POOL / 4n + (COS_POOL * 3n) / 4n },
      { owner: alice!, pool: POOL.node, position: 1n, token: BNB, due: NODES / 2n },
      { owner: bob!, pool: POOL.node, position: 2n, token: BNB, due: NODES / 2n },
      { owner: carol!, pool: POOL.cos, position: 1n, token: BNB, due: (COS_POOL * 3n) / 4n },
      { owner: dave!, pool: POOL.cos, position: 2n, token: BNB, due: COS_POOL / 4n },
    ];
    for (const { owner, pool, position, token, due } of claims) {
      const paid = await splitter.connect(owner).claim.staticCall(pool, position, token, RECEIVER);
      expect(paid).to.be.at.most(due);
      expect(paid).to.be.at.least(due - DUST);
      await splitter.connect(owner).claim(pool, position, token, RECEIVER);
      await expect(splitter.connect(owner).claim(pool, position, token, RECEIVER)).to.be.revertedWithCustomError(
        splitter,
        "NothingOwed",
      );
    }
    await splitter.connect(developer).withdraw(gold, RECEIVER);
    await splitter.connect(developer).withdraw(BNB, RECEIVER);
    for (const token of [gold, BNB]) await splitter.payTreasury(token);
    expect(await gold.balanceOf(treasury)).to.equal((2n * SALE) / 10n);
    expect(await ethers.provider.getBalance(treasury)).to.equal(SALE / 10n);

    // Only the rounding of four claims is left in each token.
    expect(await gold.balanceOf(address)).to.be.at.most(4n * DUST);
    expect(await ethers.provider.getBalance(address)).to.be.at.most(4n * DUST);
    expect(await splitter.outstanding(gold)).to.equal(await gold.balanceOf(address));
    expect(await splitter.outstanding(BNB)).to.equal(await ethers.provider.getBalance(address));
  });
});
