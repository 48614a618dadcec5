import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, ZeroHash, id, type ContractTransactionResponse } from "ethers";
import type { HostileERC20Mock, OperatorMock, RevenueSplitter } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import {
  BNB,
  EPOCH,
  MAX_OUTSTANDING,
  NODES_PER_SECOND,
  NODE_SHARE,
  COS_POOL_PER_SECOND,
  POOL,
  STAKERS_ONLY,
  STREAM,
  WEIGHT,
  at,
  begin,
  credit,
  deploySplitter,
  startOf,
  type RevenueFixture,
  type Shares,
} from "../../support/contracts/revenue";

const NOBODY = "0x000000000000000000000000000000000000dEaD";
const RECEIVER = "0x2000000000000000000000000000000000000002";
const SOURCE = id("game 1");

/** Usual shares of a developer. */
async function usual({ developer }: RevenueFixture): Promise<Shares> {
  return { developer: await developer.getAddress(), developerBps: 7_000n, stakersBps: 2_000n, treasuryBps: 1_000n };
}

/** Alice has a position among the nodes, and `STREAM` of gold was credited in the first epoch. */
async function withStream() {
  const fixture = await loadFixture(deploySplitter);
  const position = await begin(fixture.nodes, fixture.alice);
  await credit(fixture, fixture.gold, STREAM);
  return { ...fixture, position };
}

/** A contract that refuses or reacts to BNB; it is a developer with some to withdraw. */
async function withContractDeveloper() {
  const fixture = await loadFixture(deploySplitter);
  const account = await deploy<OperatorMock>("OperatorMock");
  await credit(fixture, BNB, 10_000n, { ...(await usual(fixture)), developer: await account.getAddress() });
  return { ...fixture, account };
}

describe("RevenueSplitter", () => {
  describe("constructor", () => {
    const make = async (
      change: Partial<{
        authority: string;
        nodes: string;
        pledges: string;
        treasury: string;
        nodeShareBps: bigint;
        tokens: string[];
      }>,
    ): Promise<RevenueSplitter> => {
      const { manager, nodes, cosPool, treasury } = await loadFixture(deploySplitter);
      return deploy<RevenueSplitter>("RevenueSplitter", [
        change.authority ?? (await manager.getAddress()),
        change.nodes ?? (await nodes.getAddress()),
        change.pledges ?? (await cosPool.getAddress()),
        {
          treasury: change.treasury ?? treasury,
          nodeShareBps: change.nodeShareBps ?? NODE_SHARE,
          tokens: change.tokens ?? [BNB],
        },
      ]);
    };

    for (const part of ["authority", "nodes", "pledges"] as const) {
      it(`reverts with NotAContract if the "${part}" parameter is an address without code`, async () => {
        const { splitter } = await loadFixture(deploySplitter);
        await expect(make({ [part]: NOBODY }))
          .to.be.revertedWithCustomError(splitter, "NotAContract")
          .withArgs(NOBODY);
      });
    }

    it("reverts with ZeroTreasury if the treasury is the zero address", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(make({ treasury: ZeroAddress })).to.be.revertedWithCustomError(splitter, "ZeroTreasury");
    });

    it("reverts with NodeShareOutOfRange if the BNB node stakers' share is above 100%", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(make({ nodeShareBps: 10_001n }))
        .to.be.revertedWithCustomError(splitter, "NodeShareOutOfRange")
        .withArgs(10_001n, 10_000n);
      expect(await (await make({ nodeShareBps: 10_000n })).nodeShareBps(1n << 40n)).to.equal(10_000n);
    });

    it("reverts with NotAContract if an allowed token has no code", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(make({ tokens: [BNB, NOBODY] }))
        .to.be.revertedWithCustomError(splitter, "NotAContract")
        .withArgs(NOBODY);
    });

    it("stores its staking pools, treasury, node share and allowed tokens", async () => {
      const { splitter, manager, nodes, cosPool, gold, treasury, first } = await loadFixture(deploySplitter);
      expect(await splitter.authority()).to.equal(await manager.getAddress());
      expect(await splitter.NODE_POOL()).to.equal(await nodes.getAddress());
      expect(await splitter.COS_POOL()).to.equal(await cosPool.getAddress());
      expect(await splitter.treasury()).to.equal(treasury);
      expect(await splitter.nodeShareBps(first)).to.equal(NODE_SHARE);
      expect(await splitter.isTokenAllowed(BNB)).to.equal(true);
      expect(await splitter.isTokenAllowed(gold)).to.equal(true);
      expect(await splitter.isTokenAllowed(NOBODY)).to.equal(false);
      for (const pool of Object.values(POOL)) {
        expect(await splitter.openEpoch(pool, gold)).to.equal(first);
        expect(await splitter.openEpoch(pool, NOBODY)).to.equal(0n);
      }
    });
  });

  describe("credit", () => {
    it("reverts with AccessManagedUnauthorized if the caller lacks the role to credit revenue", async () => {
      const { splitter, admin } = await loadFixture(deploySplitter);
      await expect(splitter.connect(admin).credit(SOURCE, BNB, 1n, STAKERS_ONLY, { value: 1n }))
        .to.be.revertedWithCustomError(splitter, "AccessManagedUnauthorized")
        .withArgs(await admin.getAddress());
    });

    it("reverts when the token is not allowed", async () => {
      const { splitter, creditor } = await loadFixture(deploySplitter);
      await expect(splitter.connect(creditor).credit(SOURCE, NOBODY, 1n, STAKERS_ONLY))
        .to.be.revertedWithCustomError(splitter, "TokenNotAllowed")
        .withArgs(NOBODY);
    });

    for (const treasuryBps of [999n, 1_001n]) {
      it(`reverts with SharesNotWhole if the revenue shares sum to ${9_000n + treasuryBps} basis points instead of 10000`, async () => {
        const fixture = await loadFixture(deploySplitter);
        await expect(credit(fixture, BNB, 1n, { ...(await usual(fixture)), treasuryBps }))
          .to.be.revertedWithCustomError(fixture.splitter, "SharesNotWhole")
          .withArgs(9_000n + treasuryBps, 10_000n);
      });
    }

    it("reverts with DeveloperMissing if the developer has a share but is the zero address", async () => {
      const fixture = await loadFixture(deploySplitter);
      await expect(credit(fixture, BNB, 1n, { ...(await usual(fixture)), developer: ZeroAddress }))
        .to.be.revertedWithCustomError(fixture.splitter, "DeveloperMissing")
        .withArgs(7_000n);
    });

    for (const value of [99n, 101n]) {
      it(`reverts with WrongValue if msg.value is ${value} for a BNB amount of 100`, async () => {
        const { splitter, creditor } = await loadFixture(deploySplitter);
        await expect(splitter.connect(creditor).credit(SOURCE, BNB, 100n, STAKERS_ONLY, { value }))
          .to.be.revertedWithCustomError(splitter, "WrongValue")
          .withArgs(value, 100n);
      });
    }

    it("reverts with WrongValue if BNB is sent along with an ERC-20 credit", async () => {
      const { splitter, creditor, gold } = await loadFixture(deploySplitter);
      await expect(splitter.connect(creditor).credit(SOURCE, gold, 100n, STAKERS_ONLY, { value: 100n }))
        .to.be.revertedWithCustomError(splitter, "WrongValue")
        .withArgs(100n, 0n);
    });

    it("reverts with SafeERC20FailedOperation if the token's transfer returns false", async () => {
      const fixture = await loadFixture(deploySplitter);
      await fixture.gold.setReturnsFalse(true);
      await expect(credit(fixture, fixture.gold, 100n))
        .to.be.revertedWithCustomError(fixture.splitter, "SafeERC20FailedOperation")
        .withArgs(await fixture.gold.getAddress());
    });

    it("reverts with NothingReceived for a zero amount or a token that takes a 100% transfer fee", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, gold } = fixture;
      await expect(credit(fixture, BNB, 0n))
        .to.be.revertedWithCustomError(splitter, "NothingReceived")
        .withArgs(BNB);
      await gold.setFee(10_000n);
      await expect(credit(fixture, gold, 100n))
        .to.be.revertedWithCustomError(splitter, "NothingReceived")
        .withArgs(await gold.getAddress());
    });

    it("reverts with OutstandingTooLarge if a token's total unpaid revenue would exceed the maximum", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, gold } = fixture;
      await credit(fixture, gold, MAX_OUTSTANDING);
      expect(await splitter.outstanding(gold)).to.equal(MAX_OUTSTANDING);
      await expect(credit(fixture, gold, 1n))
        .to.be.revertedWithCustomError(splitter, "OutstandingTooLarge")
        .withArgs(MAX_OUTSTANDING + 1n, MAX_OUTSTANDING);
    });

    it("splits revenue among the developer, the treasury and both staking pools, with the rounding remainder to stakers", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, creditor, developer, gold, address, first } = fixture;
      const sent = splitter.connect(creditor).credit(SOURCE, gold, 10_008n, await usual(fixture));
      // 7005.6, 1000.8 and the rest of 2003, of which the nodes get 1201.8.
      await expect(sent)
        .to.emit(splitter, "RevenueCredited")
        .withArgs(SOURCE, await gold.getAddress(), await developer.getAddress(), first, 7_005n, 1_000n, 1_201n, 802n);
      await expect(sent).to.changeTokenBalances(gold, [creditor, address], [-10_008n, 10_008n]);
      expect(await splitter.outstanding(gold)).to.equal(10_008n);
      expect(await splitter.owed(developer, gold)).to.equal(7_005n);
      expect(await splitter.treasuryDue(gold)).to.equal(1_000n);
      expect(await splitter.streamOf(POOL.node, gold, first + 1n)).to.equal(1_201n);
      expect(await splitter.streamOf(POOL.cos, gold, first + 1n)).to.equal(802n);
      expect(await splitter.streamOf(POOL.node, gold, first)).to.equal(0n);
    });

    it("splits BNB revenue in the same way as ERC-20 revenue", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, developer, address, first } = fixture;
      await expect(credit(fixture, BNB, 10_000n, await usual(fixture))).to.changeEtherBalance(address, 10_000n);
      expect(await splitter.owed(developer, BNB)).to.equal(7_000n);
      expect(await splitter.treasuryDue(BNB)).to.equal(1_000n);
      expect(await splitter.streamOf(POOL.node, BNB, first + 1n)).to.equal(1_200n);
      expect(await splitter.outstanding(BNB)).to.equal(10_000n);
    });

    it("credits only the amount received from a fee-on-transfer token", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, developer, gold, address } = fixture;
      await gold.setFee(1_000n);
      await credit(fixture, gold, 10_000n, await usual(fixture));
      expect(await gold.balanceOf(address)).to.equal(9_000n);
      expect(await splitter.outstanding(gold)).to.equal(9_000n);
      expect(await splitter.owed(developer, gold)).to.equal(6_300n);
    });

    it("accumulates credits separately for each developer, token and revenue period", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, developer, bob, gold, silver, first } = fixture;
      const shares = await usual(fixture);
      await credit(fixture, gold, 10_000n, shares);
      await credit(fixture, gold, 20_000n, { ...shares, developer: bob });
      await at(startOf(first + 1n) - 1n);
      await credit(fixture, gold, 40_000n, shares);
      await at(startOf(first + 1n));
      await credit(fixture, gold, 80_000n, shares);
      await credit(fixture, silver, 100n, shares);
      expect(await splitter.owed(developer, gold)).to.equal(91_000n);
      expect(await splitter.owed(bob, gold)).to.equal(14_000n);
      expect(await splitter.owed(developer, silver)).to.equal(70n);
      expect(await splitter.treasuryDue(gold)).to.equal(15_000n);
      expect(await splitter.streamOf(POOL.node, gold, first + 1n)).to.equal(8_400n);
      expect(await splitter.streamOf(POOL.cos, gold, first + 1n)).to.equal(5_600n);
      expect(await splitter.streamOf(POOL.node, gold, first + 2n)).to.equal(9_600n);
      expect(await splitter.outstanding(gold)).to.equal(150_000n);
    });

    it("blocks a token from reentering credit, claim, withdraw or payTreasury", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, manager, gold, address } = fixture;
      await manager.grantRole(1n, await gold.getAddress(), 0);
      const calls = [
        splitter.interface.encodeFunctionData("credit", [ZeroHash, BNB, 0n, STAKERS_ONLY] as never),
        splitter.interface.encodeFunctionData("claim", [POOL.node, 0n, BNB, RECEIVER]),
        splitter.interface.encodeFunctionData("withdraw", [BNB, RECEIVER]),
        splitter.interface.encodeFunctionData("payTreasury", [BNB]),
      ];
      for (const call of calls) {
        await gold.setReaction(address, call);
        await credit(fixture, gold, 100n);
        expect(await gold.reacted()).to.equal(false);
        expect(await gold.returnData()).to.equal(
          splitter.interface.encodeErrorResult("ReentrancyGuardReentrantCall", []),
        );
      }
      expect(await splitter.outstanding(gold)).to.equal(400n);
    });
  });

  describe("closeEpoch (close a revenue period)", () => {
    it("reverts with TokenNeverAllowed for a token that was never allowed", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(splitter.closeEpoch(POOL.node, NOBODY, 1n))
        .to.be.revertedWithCustomError(splitter, "TokenNeverAllowed")
        .withArgs(NOBODY);
    });

    it("reverts if a staking pool's accounting update (sync) reverts, but still closes periods for the other pool", async () => {
      const { splitter, nodes, gold, first } = await loadFixture(deploySplitter);
      await nodes.setRejects(true);
      await time.increase(EPOCH);
      await expect(splitter.closeEpoch(POOL.node, gold, 1n)).to.be.revertedWithCustomError(nodes, "SyncRejected");
      await splitter.closeEpoch(POOL.cos, gold, 1n);
      expect(await splitter.openEpoch(POOL.cos, gold)).to.equal(first + 1n);
    });

    it("closes a period no earlier than the first second of the next period", async () => {
      const { splitter, gold, first } = await loadFixture(deploySplitter);
      await at(startOf(first + 1n) - 1n);
      await splitter.closeEpoch(POOL.node, gold, 5n);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first);
      await at(startOf(first + 1n));
      await expect(splitter.closeEpoch(POOL.node, gold, 5n))
        .to.emit(splitter, "EpochClosed")
        .withArgs(POOL.node, await gold.getAddress(), first, 0n, 0n);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first + 1n);
    });

    it("closes at most the requested number of periods, separately for each pool and token", async () => {
      const { splitter, gold, silver, first } = await loadFixture(deploySplitter);
      await time.increase(10n * EPOCH);
      expect(await splitter.closeEpoch.staticCall(POOL.node, gold, 3n)).to.equal(first + 3n);
      await splitter.closeEpoch(POOL.node, gold, 3n);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first + 3n);
      await splitter.closeEpoch(POOL.node, gold, 7n);
      await splitter.closeEpoch(POOL.node, silver, 100n);
      for (const token of [gold, silver]) expect(await splitter.openEpoch(POOL.node, token)).to.equal(first + 10n);
      expect(await splitter.openEpoch(POOL.cos, gold)).to.equal(first);
    });

    it("records the cumulative revenue per unit of stake weight for each closed period", async () => {
      const { splitter, gold, first } = await loadFixture(withStream);
      await time.increaseTo(startOf(first + 3n));
      await splitter.closeEpoch(POOL.node, gold, 3n);
      const stream = NODES_PER_SECOND * EPOCH;
      const perWeight = stream * ((EPOCH * (1n << 128n)) / WEIGHT);
      expect(await splitter.prefixOf(POOL.node, gold, first + 1n)).to.equal(0n);
      expect(await splitter.prefixOf(POOL.node, gold, first + 2n)).to.equal(perWeight);
      expect(await splitter.prefixOf(POOL.node, gold, first + 3n)).to.equal(perWeight);
      expect(await splitter.prefixOf(POOL.node, gold, first + 4n)).to.equal(0n);
    });

    it("carries the revenue for time without any stakers over to the next period [REVENUE-4]", async () => {
      const { splitter, nodes, alice, gold, first, position } = await loadFixture(withStream);
      // A quarter of the second epoch has no weight, and neither has the whole third.
      await at(startOf(first + 1n) + (EPOCH / 4n) * 3n);
      await nodes.end(position);
      await time.increaseTo(startOf(first + 3n) - 10n);
      const idle = (NODES_PER_SECOND * EPOCH) / 4n;
      await expect(splitter.closeEpoch(POOL.node, gold, 3n))
        .to.emit(splitter, "EpochClosed")
        .withArgs(POOL.node, await gold.getAddress(), first + 1n, NODES_PER_SECOND * EPOCH, idle);
      await at(startOf(first + 3n));
      const late = await begin(nodes, alice);
      await expect(splitter.closeEpoch(POOL.node, gold, 3n))
        .to.emit(splitter, "EpochClosed")
        .withArgs(POOL.node, await gold.getAddress(), first + 2n, idle, idle);
      await at(startOf(first + 4n));
      const payment = splitter.connect(alice).claim(POOL.node, late, gold, RECEIVER);
      await expect(payment).to.changeTokenBalance(gold, RECEIVER, idle);
      await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      // There was never a stake of COS: the whole part is still here.
      await time.increase(20n * EPOCH);
      await splitter.closeEpoch(POOL.cos, gold, 100n);
      const open = await splitter.openEpoch(POOL.cos, gold);
      expect(await splitter.streamOf(POOL.cos, gold, open)).to.equal(COS_POOL_PER_SECOND * EPOCH);
      expect(await splitter.outstanding(gold)).to.equal(COS_POOL_PER_SECOND * EPOCH);
    });

    it("adds the revenue for time without stakers, rounded down, to the revenue already scheduled for the next period", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, nodes, alice, gold, first } = fixture;
      await splitter.setNodeShare(10_000n);
      await at(startOf(first + 1n));
      await credit(fixture, gold, 1_000n);
      await at(startOf(first + 2n) + 1n);
      await begin(nodes, alice);
      await credit(fixture, gold, 50n);
      await time.increaseTo(startOf(first + 3n));
      // One idle second of 604,800 is less than one thousandth.
      await splitter.closeEpoch(POOL.node, gold, 9n);
      expect(await splitter.streamOf(POOL.node, gold, first + 3n)).to.equal(50n);
      await nodes.end(1n);
      await at(startOf(first + 3n) + EPOCH / 2n);
      await begin(nodes, alice);
      await credit(fixture, gold, 7n);
      await time.increaseTo(startOf(first + 4n));
      await splitter.closeEpoch(POOL.node, gold, 9n);
      expect(await splitter.streamOf(POOL.node, gold, first + 4n)).to.equal(7n + 24n);
    });

    it("produces the same result regardless of when and how often it is called [REVENUE-5]", async () => {
      const run = async (calls: readonly (readonly [epochs: bigint, max: bigint])[]): Promise<readonly bigint[]> => {
        const fixture = await loadFixture(deploySplitter);
        const { splitter, nodes, alice, gold, silver, first } = fixture;
        await credit(fixture, gold, 1_000_003n);
        await at(startOf(first + 1n) + 1_000n);
        const position = await begin(nodes, alice, 3n * 10n ** 18n);
        await at(startOf(first + 2n) + 777n);
        await credit(fixture, gold, 2_000_033n);
        await at(startOf(first + 4n) + 5n);
        await nodes.end(position);
        for (const [epochs, max] of calls) {
          const target = startOf(first + epochs) + 10n;
          if (target > BigInt(await time.latest())) await time.increaseTo(target);
          await splitter.closeEpoch(POOL.node, gold, max);
          await splitter.closeEpoch(POOL.node, silver, max);
        }
        const all: bigint[] = [];
        for (let epoch = first; epoch <= first + 9n; ++epoch) {
          all.push(await splitter.prefixOf(POOL.node, gold, epoch), await splitter.streamOf(POOL.node, gold, epoch));
        }
        return all;
      };
      const late = await run([[9n, 100n]]);
      expect(late.filter((value) => value !== 0n).length).to.be.greaterThan(10);
      const often = await run([4n, 5n, 6n, 7n, 8n, 9n].map((epochs) => [epochs, 3n] as const));
      expect(often).to.deep.equal(late);
    });
  });

  describe("claim", () => {
    it("reverts if the staking pool's accounting update (sync) reverts", async () => {
      const { splitter, nodes, alice, gold, position } = await loadFixture(withStream);
      await nodes.setRejects(true);
      await expect(splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER)).to.be.revertedWithCustomError(
        nodes,
        "SyncRejected",
      );
    });

    it("reverts when the caller is not the position's owner", async () => {
      const { splitter, alice, bob, gold, position } = await loadFixture(withStream);
      await expect(splitter.connect(bob).claim(POOL.node, position, gold, RECEIVER))
        .to.be.revertedWithCustomError(splitter, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
    });

    it("reverts with UnknownPosition if the position exists only in the other staking pool", async () => {
      const { splitter, cosPool, alice, gold, position } = await loadFixture(withStream);
      await expect(splitter.connect(alice).claim(POOL.cos, position, gold, RECEIVER))
        .to.be.revertedWithCustomError(cosPool, "UnknownPosition")
        .withArgs(position);
    });

    it("reverts with ZeroReceiver if the receiver is the zero address", async () => {
      const { splitter, alice, gold, position } = await loadFixture(withStream);
      await expect(splitter.connect(alice).claim(POOL.node, position, gold, ZeroAddress)).to.be.revertedWithCustomError(
        splitter,
        "ZeroReceiver",
      );
    });

    it("reverts with TokenNeverAllowed for a token that was never allowed", async () => {
      const { splitter, alice, position } = await loadFixture(withStream);
      await expect(splitter.connect(alice).claim(POOL.node, position, NOBODY, RECEIVER))
        .to.be.revertedWithCustomError(splitter, "TokenNeverAllowed")
        .withArgs(NOBODY);
    });

    it("reverts with EpochsOpen if more than 100 revenue periods must be closed first", async () => {
      const { splitter, alice, gold, first, position } = await loadFixture(withStream);
      await time.increaseTo(startOf(first + 101n));
      const claim = (): Promise<ContractTransactionResponse> =>
        splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      await expect(claim())
        .to.be.revertedWithCustomError(splitter, "EpochsOpen")
        .withArgs(first + 100n, first + 101n);
      await splitter.closeEpoch(POOL.node, gold, 1n);
      await expect(claim()).to.changeTokenBalance(gold, RECEIVER, NODES_PER_SECOND * EPOCH);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first + 101n);
    });

    it("closes only the revenue periods up to the staking position's end, even if 200 later periods are still open", async () => {
      const { splitter, nodes, alice, gold, first, position } = await loadFixture(withStream);
      await at(startOf(first + 2n) + 1n);
      await nodes.end(position);
      await time.increase(200n * EPOCH);
      await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first + 2n);
      expect(await gold.balanceOf(RECEIVER)).to.equal(NODES_PER_SECOND * EPOCH);
    });

    it("reverts with NothingOwed until the period after the revenue was credited has begun, and on a repeated claim", async () => {
      const { splitter, alice, gold, first, position } = await loadFixture(withStream);
      const claim = (): Promise<ContractTransactionResponse> =>
        splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      await at(startOf(first + 1n));
      await expect(claim())
        .to.be.revertedWithCustomError(splitter, "NothingOwed")
        .withArgs(await gold.getAddress());
      await at(startOf(first + 2n));
      await claim();
      await expect(claim()).to.be.revertedWithCustomError(splitter, "NothingOwed");
    });

    it("pays credited revenue linearly over the following revenue period, to the receiver that the owner chooses", async () => {
      const { splitter, alice, gold, address, first, position } = await loadFixture(withStream);
      const as = splitter.connect(alice);
      const begins = startOf(first + 1n);
      await at(begins + 1n);
      const payment = as.claim(POOL.node, position, gold, RECEIVER);
      await expect(payment)
        .to.emit(splitter, "RevenueClaimed")
        .withArgs(POOL.node, position, await gold.getAddress(), RECEIVER, NODES_PER_SECOND);
      await expect(payment).to.changeTokenBalances(gold, [address, RECEIVER], [-NODES_PER_SECOND, NODES_PER_SECOND]);
      expect(await splitter.claimed(POOL.node, position, gold)).to.equal(NODES_PER_SECOND);
      expect(await splitter.outstanding(gold)).to.equal(STREAM - NODES_PER_SECOND);
      await at(begins + EPOCH / 2n);
      await as.claim(POOL.node, position, gold, alice);
      expect(await gold.balanceOf(alice)).to.equal(NODES_PER_SECOND * (EPOCH / 2n - 1n));
      await at(begins + EPOCH);
      await as.claim(POOL.node, position, gold, alice);
      expect(await gold.balanceOf(alice)).to.equal(NODES_PER_SECOND * (EPOCH - 1n));
      await at(begins + EPOCH + 1n);
      await expect(as.claim(POOL.node, position, gold, alice)).to.be.revertedWithCustomError(splitter, "NothingOwed");
      expect(await splitter.claimed(POOL.node, position, gold)).to.equal(NODES_PER_SECOND * EPOCH);
    });

    it("does not lose one-wei amounts in the treasury's share, in carried-over revenue or in a staker's payout", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, cosPool, alice, gold, first } = fixture;
      await credit(fixture, gold, 10n, await usual(fixture));
      expect(await splitter.treasuryDue(gold)).to.equal(1n);
      // The COS pool's wei rolls over an idle epoch. Alice earns three quarters of it, and a quarter of the next epoch's.
      await at(startOf(first + 2n) + EPOCH / 4n);
      const position = await begin(cosPool, alice);
      await credit(fixture, gold, 1n);
      await at(startOf(first + 3n) + EPOCH / 4n);
      await splitter.connect(alice).claim(POOL.cos, position, gold, RECEIVER);
      expect(await gold.balanceOf(RECEIVER)).to.equal(1n);
      expect(await splitter.streamOf(POOL.cos, gold, first + 2n)).to.equal(1n);
    });

    it("returns the amount that it pays", async () => {
      const { splitter, alice, gold, first, position } = await loadFixture(withStream);
      await time.increaseTo(startOf(first + 2n));
      expect(await splitter.connect(alice).claim.staticCall(POOL.node, position, gold, RECEIVER)).to.equal(
        NODES_PER_SECOND * EPOCH,
      );
    });

    it("pays nothing to a position staked only at the end of the period in which revenue arrives, as payout is in the next period [REVENUE-4]", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, nodes, alice, bob, gold, first } = fixture;
      await at(startOf(first + 1n) - 10n);
      const hasty = await begin(nodes, bob);
      await at(startOf(first + 1n) - 5n);
      await credit(fixture, gold, STREAM);
      await at(startOf(first + 1n));
      await nodes.end(hasty);
      const longPosition = await begin(nodes, alice);
      await at(startOf(first + 2n));
      await expect(splitter.connect(bob).claim(POOL.node, hasty, gold, RECEIVER)).to.be.revertedWithCustomError(
        splitter,
        "NothingOwed",
      );
      await splitter.connect(alice).claim(POOL.node, longPosition, gold, RECEIVER);
      // One second passed between its beginning and the epoch's.
      expect(await gold.balanceOf(RECEIVER)).to.equal(NODES_PER_SECOND * (EPOCH - 1n));
    });

    it("pays a position that starts and ends within one revenue period for exactly the seconds it was staked", async () => {
      const { splitter, nodes, alice, bob, gold, first, position } = await loadFixture(withStream);
      await at(startOf(first + 1n) + 1_000n);
      const short = await begin(nodes, bob, WEIGHT);
      await at(startOf(first + 1n) + 4_000n);
      await nodes.end(short);
      await time.increaseTo(startOf(first + 5n));
      await splitter.connect(bob).claim(POOL.node, short, gold, RECEIVER);
      expect(await gold.balanceOf(RECEIVER)).to.equal((NODES_PER_SECOND * 3_000n) / 2n);
      await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      expect(await gold.balanceOf(RECEIVER)).to.equal(NODES_PER_SECOND * EPOCH);
      expect(await splitter.outstanding(gold)).to.equal(COS_POOL_PER_SECOND * EPOCH);
    });

    it("reverts with NothingOwed for a position that starts and ends in the same second", async () => {
      const { splitter, nodes, bob, gold, first } = await loadFixture(withStream);
      await time.increaseTo(startOf(first + 1n) + 100n);
      await ethers.provider.send("evm_setAutomine", [false]);
      await nodes.begin(bob, WEIGHT);
      await nodes.end(2n);
      await ethers.provider.send("evm_mine", []);
      await ethers.provider.send("evm_setAutomine", [true]);
      const { from, to } = await nodes.earningPeriodOf(2n);
      expect(to).to.equal(from);
      await time.increase(EPOCH);
      await expect(splitter.connect(bob).claim(POOL.node, 2n, gold, RECEIVER)).to.be.revertedWithCustomError(
        splitter,
        "NothingOwed",
      );
    });

    it("pays a position across several revenue periods according to each period's revenue and stake weights", async () => {
      const fixture = await loadFixture(withStream);
      const { splitter, nodes, alice, bob, gold, first, position } = fixture;
      await at(startOf(first + 1n) + 300_000n);
      await credit(fixture, gold, 2n * STREAM);
      // Bob has three quarters of the weight from the middle of the third epoch to a third into the fifth.
      await at(startOf(first + 2n) + EPOCH / 2n);
      const other = await begin(nodes, bob, 3n * WEIGHT);
      await at(startOf(first + 3n) + 5n);
      await credit(fixture, gold, 4n * STREAM);
      await at(startOf(first + 4n) + EPOCH / 3n);
      await nodes.end(other);
      await at(startOf(first + 4n) + (EPOCH / 3n) * 2n);
      await nodes.end(position);
      await time.increaseTo(startOf(first + 30n));
      const whole = NODES_PER_SECOND * EPOCH;
      await splitter.connect(bob).claim(POOL.node, other, gold, bob);
      expect(await gold.balanceOf(bob)).to.equal((2n * whole * 3n) / 8n + (4n * whole) / 4n);
      await splitter.connect(alice).claim(POOL.node, position, gold, alice);
      expect(await gold.balanceOf(alice)).to.equal(
        whole + whole + (2n * whole) / 8n + (4n * whole) / 12n + (4n * whole) / 3n,
      );
      // The pool had no weight in the last third of the fifth epoch, nor later.
      await splitter.closeEpoch(POOL.node, gold, ethers.MaxUint256);
      expect(await splitter.streamOf(POOL.node, gold, first + 30n)).to.equal((4n * whole) / 3n);
    });

    it("pays revenue in a newly allowed token to a position that was opened before the token was allowed", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, nodes, alice, creditor, address, first } = fixture;
      const position = await begin(nodes, alice);
      await time.increaseTo(startOf(first + 20n));
      const late = await deploy<HostileERC20Mock>("HostileERC20Mock");
      await late.mint(creditor, STREAM);
      await late.connect(creditor).approve(address, STREAM);
      await splitter.setTokenAllowed(late, true);
      await credit(fixture, late, STREAM);
      await time.increaseTo(startOf(first + 22n));
      await splitter.connect(alice).claim(POOL.node, position, late, RECEIVER);
      expect(await late.balanceOf(RECEIVER)).to.equal(NODES_PER_SECOND * EPOCH);
    });

    it("accounts separately for each token, including BNB, and for each staking pool", async () => {
      const fixture = await loadFixture(withStream);
      const { splitter, cosPool, alice, gold, silver, first, position } = fixture;
      const cosPosition = await begin(cosPool, alice, 2n * WEIGHT);
      await credit(fixture, silver, 2n * STREAM);
      await credit(fixture, BNB, 3n * STREAM);
      await time.increaseTo(startOf(first + 2n));
      const as = splitter.connect(alice);
      const whole = [NODES_PER_SECOND * EPOCH, COS_POOL_PER_SECOND * EPOCH] as const;
      await expect(as.claim(POOL.node, position, BNB, RECEIVER)).to.changeEtherBalance(RECEIVER, 3n * whole[0]);
      await expect(as.claim(POOL.cos, cosPosition, BNB, RECEIVER)).to.changeEtherBalance(RECEIVER, 3n * whole[1]);
      await expect(as.claim(POOL.cos, cosPosition, gold, RECEIVER)).to.changeTokenBalance(gold, RECEIVER, whole[1]);
      await expect(as.claim(POOL.node, position, gold, RECEIVER)).to.changeTokenBalance(gold, RECEIVER, whole[0]);
      await expect(as.claim(POOL.node, position, silver, RECEIVER)).to.changeTokenBalance(
        silver,
        RECEIVER,
        2n * whole[0],
      );
      expect(await splitter.outstanding(BNB)).to.equal(0n);
      expect(await splitter.outstanding(gold)).to.equal(0n);
      expect(await splitter.outstanding(silver)).to.equal(2n * whole[1]);
    });

    it("never pays all positions together more than was credited, even if their weights do not divide it evenly [REVENUE-3]", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, nodes, alice, gold, first } = fixture;
      const weights = [10n ** 18n, 3n * 10n ** 18n + 1n, 7n * 10n ** 18n + 13n];
      for (const weight of weights) await begin(nodes, alice, weight);
      await credit(fixture, gold, 999_999_999_999_999_989n);
      const stream = await splitter.streamOf(POOL.node, gold, first + 1n);
      await time.increaseTo(startOf(first + 2n));
      for (const position of [1n, 2n, 3n]) {
        await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      }
      const paid = await gold.balanceOf(RECEIVER);
      expect(paid).to.be.lessThan(stream + 1n);
      expect(paid).to.be.greaterThan(stream - 4n);
    });

    it("still pays out revenue in a token that is no longer allowed [REVENUE-7]", async () => {
      const fixture = await loadFixture(withStream);
      const { splitter, alice, gold, first, position } = fixture;
      await splitter.setTokenAllowed(gold, false);
      await time.increaseTo(startOf(first + 2n));
      await expect(credit(fixture, gold, 1n)).to.be.revertedWithCustomError(splitter, "TokenNotAllowed");
      await expect(splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER)).to.changeTokenBalance(
        gold,
        RECEIVER,
        NODES_PER_SECOND * EPOCH,
      );
    });

    it("reverts for a token whose transfers fail, without affecting claims in other tokens [REVENUE-8]", async () => {
      const fixture = await loadFixture(withStream);
      const { splitter, alice, gold, silver, address, first, position } = fixture;
      await credit(fixture, silver, STREAM);
      await time.increaseTo(startOf(first + 2n));
      const as = splitter.connect(alice);
      await gold.setReturnsFalse(true);
      await expect(as.claim(POOL.node, position, gold, RECEIVER)).to.be.revertedWithCustomError(
        splitter,
        "SafeERC20FailedOperation",
      );
      await gold.setReturnsFalse(false);
      await gold.burn(address, STREAM);
      await expect(as.claim(POOL.node, position, gold, RECEIVER)).to.be.revertedWithCustomError(
        gold,
        "ERC20InsufficientBalance",
      );
      expect(await splitter.claimed(POOL.node, position, gold)).to.equal(0n);
      await expect(as.claim(POOL.node, position, silver, RECEIVER)).to.changeTokenBalance(
        silver,
        RECEIVER,
        NODES_PER_SECOND * EPOCH,
      );
    });

    it("blocks a token from reentering claim, and pays only once", async () => {
      const { splitter, alice, gold, address, first, position } = await loadFixture(withStream);
      await time.increaseTo(startOf(first + 2n));
      await gold.setReaction(
        address,
        splitter.interface.encodeFunctionData("claim", [POOL.node, position, await gold.getAddress(), RECEIVER]),
      );
      await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      expect(await gold.returnData()).to.equal(
        splitter.interface.encodeErrorResult("ReentrancyGuardReentrantCall", []),
      );
      expect(await gold.balanceOf(RECEIVER)).to.equal(NODES_PER_SECOND * EPOCH);
    });
  });

  describe("withdraw", () => {
    it("reverts with ZeroReceiver if the receiver is the zero address", async () => {
      const { splitter, developer } = await loadFixture(deploySplitter);
      await expect(splitter.connect(developer).withdraw(BNB, ZeroAddress)).to.be.revertedWithCustomError(
        splitter,
        "ZeroReceiver",
      );
    });

    it("reverts with NothingOwed if the caller has no developer revenue", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, alice, gold } = fixture;
      await credit(fixture, gold, 10_000n, await usual(fixture));
      await expect(splitter.connect(alice).withdraw(gold, RECEIVER))
        .to.be.revertedWithCustomError(splitter, "NothingOwed")
        .withArgs(await gold.getAddress());
    });

    it("reverts if the receiver rejects BNB, and lets the developer withdraw to another address", async () => {
      const { splitter, account, address } = await loadFixture(withContractDeveloper);
      await account.setRejects(true);
      const call = (to: string): string => splitter.interface.encodeFunctionData("withdraw", [BNB, to]);
      await expect(account.execute(address, call(await account.getAddress()))).to.be.revertedWithCustomError(
        account,
        "NativeTransferRejected",
      );
      expect(await splitter.owed(account, BNB)).to.equal(7_000n);
      await expect(account.execute(address, call(RECEIVER))).to.changeEtherBalance(RECEIVER, 7_000n);
    });

    it("blocks the receiver from reentering withdraw, and pays only once", async () => {
      const { splitter, account, address } = await loadFixture(withContractDeveloper);
      const call = splitter.interface.encodeFunctionData("withdraw", [BNB, await account.getAddress()]);
      await account.setReaction(address, call);
      await expect(account.execute(address, call)).to.changeEtherBalance(address, -7_000n);
      expect(await account.reacted()).to.equal(false);
      expect(await account.returnData()).to.equal(
        splitter.interface.encodeErrorResult("ReentrancyGuardReentrantCall", []),
      );
    });

    it("pays a developer's accumulated revenue share only once", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, developer, gold, address } = fixture;
      await credit(fixture, gold, 10_000n, await usual(fixture));
      await credit(fixture, gold, 20_000n, await usual(fixture));
      const payment = splitter.connect(developer).withdraw(gold, RECEIVER);
      await expect(payment)
        .to.emit(splitter, "PayoutWithdrawn")
        .withArgs(await developer.getAddress(), await gold.getAddress(), RECEIVER, 21_000n);
      await expect(payment).to.changeTokenBalances(gold, [address, RECEIVER], [-21_000n, 21_000n]);
      expect(await splitter.outstanding(gold)).to.equal(9_000n);
      await expect(splitter.connect(developer).withdraw(gold, RECEIVER)).to.be.revertedWithCustomError(
        splitter,
        "NothingOwed",
      );
    });
  });

  describe("payTreasury", () => {
    it("reverts with NothingOwed if the treasury has no unpaid revenue", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(splitter.payTreasury(BNB)).to.be.revertedWithCustomError(splitter, "NothingOwed").withArgs(BNB);
    });

    it("lets anyone send the treasury its accumulated share, only once", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, bob, treasury } = fixture;
      await credit(fixture, BNB, 10_000n, await usual(fixture));
      const payment = splitter.connect(bob).payTreasury(BNB);
      await expect(payment).to.emit(splitter, "TreasuryPaid").withArgs(treasury, BNB, 1_000n);
      await expect(payment).to.changeEtherBalance(treasury, 1_000n);
      expect(await splitter.outstanding(BNB)).to.equal(9_000n);
      await expect(splitter.payTreasury(BNB)).to.be.revertedWithCustomError(splitter, "NothingOwed");
    });
  });

  describe("admin setters", () => {
    it("revert with AccessManagedUnauthorized for a caller without the role", async () => {
      const { splitter, alice, gold } = await loadFixture(deploySplitter);
      const as = splitter.connect(alice);
      for (const attempt of [
        () => as.setTokenAllowed(gold, false),
        () => as.setNodeShare(1n),
        () => as.setTreasury(RECEIVER),
      ]) {
        await expect(attempt())
          .to.be.revertedWithCustomError(splitter, "AccessManagedUnauthorized")
          .withArgs(await alice.getAddress());
      }
    });

    it("revert for a node share above 100%, a zero treasury address or a token without code", async () => {
      const { splitter } = await loadFixture(deploySplitter);
      await expect(splitter.setNodeShare(10_001n))
        .to.be.revertedWithCustomError(splitter, "NodeShareOutOfRange")
        .withArgs(10_001n, 10_000n);
      await expect(splitter.setTreasury(ZeroAddress)).to.be.revertedWithCustomError(splitter, "ZeroTreasury");
      await expect(splitter.setTokenAllowed(NOBODY, true))
        .to.be.revertedWithCustomError(splitter, "NotAContract")
        .withArgs(NOBODY);
    });

    it("apply the latest setNodeShare value (the BNB stakers' share) starting with the next revenue period [REVENUE-6]", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, gold, first } = fixture;
      await splitter.setNodeShare(9_999n);
      await expect(splitter.setNodeShare(1_000n))
        .to.emit(splitter, "NodeShareSet")
        .withArgs(1_000n, first + 1n);
      await credit(fixture, gold, 10_000n);
      await at(startOf(first + 1n) - 1n);
      await credit(fixture, gold, 10_000n);
      expect(await splitter.streamOf(POOL.node, gold, first + 1n)).to.equal(12_000n);
      await at(startOf(first + 1n));
      await credit(fixture, gold, 10_000n);
      expect(await splitter.streamOf(POOL.node, gold, first + 2n)).to.equal(1_000n);
      expect(await splitter.streamOf(POOL.cos, gold, first + 2n)).to.equal(9_000n);
      await splitter.setNodeShare(0n);
      expect(await splitter.nodeShareBps(first + 1n)).to.equal(1_000n);
      expect(await splitter.nodeShareBps(first + 2n)).to.equal(0n);
      await time.increaseTo(startOf(first + 7n));
      await splitter.setNodeShare(5_000n);
      expect(await splitter.nodeShareBps(first + 7n)).to.equal(0n);
      expect(await splitter.nodeShareBps(first + 8n)).to.equal(5_000n);
    });

    it("redirect the treasury's unpaid revenue to the new address after setTreasury", async () => {
      const fixture = await loadFixture(deploySplitter);
      const { splitter, gold } = fixture;
      await credit(fixture, gold, 10_000n, await usual(fixture));
      await expect(splitter.setTreasury(RECEIVER)).to.emit(splitter, "TreasurySet").withArgs(RECEIVER);
      await expect(splitter.payTreasury(gold)).to.changeTokenBalance(gold, RECEIVER, 1_000n);
    });

    it("preserve a token's unclaimed revenue when it is disallowed and later allowed again", async () => {
      const fixture = await loadFixture(withStream);
      const { splitter, alice, gold, first, position } = fixture;
      const token = await gold.getAddress();
      await expect(splitter.setTokenAllowed(gold, false)).to.emit(splitter, "TokenAllowed").withArgs(token, false);
      await time.increaseTo(startOf(first + 5n));
      await expect(splitter.setTokenAllowed(gold, true)).to.emit(splitter, "TokenAllowed").withArgs(token, true);
      expect(await splitter.openEpoch(POOL.node, gold)).to.equal(first);
      await credit(fixture, gold, STREAM);
      await time.increaseTo(startOf(first + 7n));
      await splitter.connect(alice).claim(POOL.node, position, gold, RECEIVER);
      expect(await gold.balanceOf(RECEIVER)).to.equal(2n * NODES_PER_SECOND * EPOCH);
    });
  });

  it("reverts plain BNB transfers, and does not count BNB that is forced into the contract as revenue", async () => {
    const fixture = await loadFixture(deploySplitter);
    const { splitter, creditor, address } = fixture;
    await expect(creditor.sendTransaction({ to: address, value: 1n })).to.be.revertedWithoutReason();
    await setBalance(address, 1_000_000n);
    await credit(fixture, BNB, 10_000n);
    expect(await splitter.outstanding(BNB)).to.equal(10_000n);
  });
});
