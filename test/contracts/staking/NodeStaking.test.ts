import { loadFixture, mine, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers, network } from "hardhat";
import { MaxUint256, ZeroAddress, parseEther } from "ethers";
import type { HostileERC20Mock, OperatorMock } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import { bound, fillCellular, funded, staked } from "./nodes";
import { shouldBehaveLikeStakePool } from "./stakePool";
import {
  BOND,
  DAY,
  FOREVER,
  IDLE,
  KIND,
  LOCK,
  PRICE,
  RATE,
  STATE,
  asVault,
  at,
  deployNodes,
  fund,
  now,
  stakeNode,
  stream,
} from "../../support/contracts/staking";
import { createOtherChain } from "../../support/contracts/otherChain";

const NOBODY = "0x000000000000000000000000000000000000dEaD";

/** Valid parameters. */
const USUAL = {
  cellularPrice: PRICE[0],
  minTakenBps: 0,
  cellularCap: 3,
  coreOpensAt: 3,
  coreCap: 6,
  idleSeconds: IDLE,
  treasury: NOBODY,
  genesisOperators: [NOBODY] as string[],
};

describe("NodeStaking", () => {
  shouldBehaveLikeStakePool({
    deploy: (cos) => deployNodes({ cellularCap: 102, ...(cos === undefined ? {} : { cos }) }),
    construct: async (cos, ecosystem) => {
      const manager = await ethers.deployContract("AccessManager", [(await ethers.getSigners())[0]!]);
      const factory = await ethers.getContractFactory("NodeStaking");
      return factory.deploy(manager, cos, ecosystem, USUAL);
    },
    stake: (pool, owner) => stakeNode(pool, owner, KIND.cellular),
    weight: PRICE[0],
  });

  describe("constructor", () => {
    async function rejected(change: Partial<typeof USUAL>, error: string, args: unknown[]): Promise<void> {
      const { manager, cos, vault, pool } = await loadFixture(deployNodes);
      const factory = await ethers.getContractFactory("NodeStaking");
      await expect(factory.deploy(manager, cos, vault, { ...USUAL, ...change }))
        .to.be.revertedWithCustomError(pool, error)
        .withArgs(...args);
    }

    it("reverts with NotAContract if the AccessManager address has no code", async () => {
      const { alice, cos, vault, pool } = await loadFixture(deployNodes);
      const factory = await ethers.getContractFactory("NodeStaking");
      await expect(factory.deploy(alice, cos, vault, USUAL))
        .to.be.revertedWithCustomError(pool, "NotAContract")
        .withArgs(alice);
    });

    it("reverts with CapOutOfRange if the cap on cellular nodes (1 BNB stakes) is zero", () =>
      rejected({ cellularCap: 0, coreOpensAt: 0 }, "CapOutOfRange", [0, 1]));

    it("reverts with CapOutOfRange if the cap on 1 BNB stakes is below the number of them needed to enable 100 BNB stakes", () =>
      rejected({ coreOpensAt: 4 }, "CapOutOfRange", [3, 4]));

    it("reverts with CapOutOfRange if the cap on core nodes (100 BNB stakes) is below the number of genesis validator operators", () =>
      rejected({ coreCap: 0 }, "CapOutOfRange", [0, 1]));

    it("accepts a cap on core nodes (100 BNB stakes) that equals the number of genesis validator operators", () =>
      deployNodes({ coreCap: 4 }));

    it("reverts with InvalidGenesisOperator if a genesis operator is the zero address or is listed twice", async () => {
      await rejected({ genesisOperators: [ZeroAddress] }, "InvalidGenesisOperator", [0, ZeroAddress]);
      await rejected({ genesisOperators: [NOBODY, NOBODY] }, "InvalidGenesisOperator", [1, NOBODY]);
    });

    it("reverts with ZeroTreasury if the treasury is the zero address", () =>
      rejected({ treasury: ZeroAddress }, "ZeroTreasury", []));

    it("reverts with InvalidPrice if the node price is zero", () =>
      rejected({ cellularPrice: 0n }, "InvalidPrice", [0]));

    it("reverts with InvalidPrice on BSC mainnet unless a cellular node costs exactly 1 BNB", async () => {
      const provider = await createOtherChain(56);
      await provider.send("hardhat_setCode", [NOBODY, "0x00"]);
      const factory = await ethers.getContractFactory("NodeStaking");
      const create = async (cellularPrice: bigint): Promise<string> =>
        provider.call(await factory.getDeployTransaction(NOBODY, NOBODY, NOBODY, { ...USUAL, cellularPrice }));
      for (const price of [PRICE[0] - 1n, PRICE[0] + 1n]) {
        await expect(create(price)).to.be.revertedWithCustomError(factory, "InvalidPrice").withArgs(price);
      }
      expect(await create(PRICE[0])).to.not.equal("0x");
    });

    it("accepts other node prices on other chains, without changing the reward weights", async () => {
      const fixture = await deployNodes({ cellularPrice: 7n });
      const { pool, alice, operators } = fixture;
      await fund(fixture, pool, RATE * LOCK, (await now()) + 2n * LOCK);
      await expect(pool.pledge(KIND.cellular, 0, { value: PRICE[0] }))
        .to.be.revertedWithCustomError(pool, "WrongPledge")
        .withArgs(PRICE[0], 7);
      await stakeNode(pool, alice, KIND.cellular);
      await stakeNode(pool, operators[0]!, KIND.core);
      expect([await pool.totalPrincipal(), await pool.totalWeight()]).to.deep.equal([707n, parseEther("101")]);
      await time.increase(LOCK);
      await expect(pool.connect(operators[0]!).withdraw(2, NOBODY)).to.changeEtherBalance(NOBODY, 700n);
      await pool.sync();
      expect(await pool.rewardOf(2)).to.be.closeTo((RATE * LOCK * 50n) / 101n, RATE);
    });

    it("stores its parameters and reserves one core node (100 BNB stake) for each genesis operator", async () => {
      const { pool, operators, alice, cos, vault, treasury } = await loadFixture(deployNodes);
      expect(await pool.COS()).to.equal(await cos.getAddress());
      expect(await pool.ECOSYSTEM()).to.equal(await vault.getAddress());
      expect(await pool.CELLULAR_CAP()).to.equal(3);
      expect(await pool.CORE_CAP()).to.equal(6);
      expect(await pool.IDLE_SECONDS()).to.equal(IDLE);
      expect(await pool.treasury()).to.equal(treasury);
      expect(await pool.LOCK_SECONDS()).to.equal(63_072_000);
      expect(await pool.reservedCoreNodes()).to.equal(4);
      expect(await pool.isGenesisOperator(operators[3]!)).to.equal(true);
      expect(await pool.isGenesisOperator(alice)).to.equal(false);
      expect(await pool.coreOpen()).to.equal(false);
      expect(await pool.priceOf(KIND.cellular)).to.equal(parseEther("1"));
      expect(await pool.priceOf(KIND.core)).to.equal(parseEther("100"));
    });
  });

  describe("reward distribution", () => {
    it("splits rewards in proportion to the staked BNB, starting at the second of each stake", async () => {
      const { pool, alice, operators, start } = await loadFixture(funded);
      await at(start + 100n);
      const cellular = await stakeNode(pool, alice, KIND.cellular);
      await at(start + 200n);
      const core = await stakeNode(pool, operators[0]!, KIND.core);
      await at(start + 301n);
      await pool.sync();
      // 100 seconds alone, then 101 by 1 : 100.
      expect(await pool.rewardOf(cellular)).to.equal(101n * RATE);
      expect(await pool.rewardOf(core)).to.equal(100n * RATE);
      expect(await pool.totalWeight()).to.equal(parseEther("101"));
    });

    it("scales rewards down while less than a tenth of the pool's maximum BNB is staked, and pays the full rate above that [STAKE-11]", async () => {
      // A tenth of 100 + 9 · 100 BNB.
      const fixture = await deployNodes({ cellularCap: 100, coreCap: 9, minTakenBps: 1_000 });
      const { pool, alice, operators } = fixture;
      expect(await pool.FLOOR_WEIGHT()).to.equal(parseEther("100"));
      const start = await stream(fixture, pool);
      await at(start + 100n);
      const first = await stakeNode(pool, alice, KIND.cellular);
      expect(await pool.paidRate()).to.equal(RATE / 100n);
      await at(start + 1_100n);
      await stakeNode(pool, operators[0]!, KIND.core);
      expect(await pool.rewardOf(first)).to.equal(10n * RATE);
      await at(start + 1_201n);
      await pool.sync();
      expect(await pool.paidRate()).to.equal(RATE);
      expect(await pool.rewardOf(first)).to.equal(11n * RATE);
      expect(await pool.undistributed()).to.equal((100n + 990n) * RATE);
    });

    it("pays fifty 1 BNB stakes together half the reward of one 100 BNB stake, up to rounding [STAKE-3]", async () => {
      const fixture = await deployNodes({ cellularCap: 100 });
      const { pool, bob, operators } = fixture;
      const start = (await now()) + 10n;
      await at(start);
      // A rate that leaves a remainder at every division.
      await fund(fixture, pool, parseEther("1234567.890123456789012345"), start + 1_000n * DAY);
      await network.provider.send("evm_setAutomine", [false]);
      await pool.connect(operators[0]!).pledge(KIND.core, 0, { value: PRICE[1], gasLimit: 400_000 });
      for (let index = 0; index < 50; index++) {
        await pool.connect(bob).pledge(KIND.cellular, 0, { value: PRICE[0], gasLimit: 400_000 });
      }
      await mine();
      await network.provider.send("evm_setAutomine", [true]);
      await time.increase(LOCK);
      await pool.sync();
      let split = 0n;
      for (let position = 2n; position <= 51n; position++) {
        const period = await pool.earningPeriodOf(position);
        expect(period.from).to.equal((await pool.earningPeriodOf(1)).from);
        split += await pool.rewardOf(position);
      }
      const half = (await pool.rewardOf(1)) / 2n;
      expect(split).to.be.at.most(half + 1n);
      expect(split).to.be.at.least(half - 50n);
    });
  });

  describe("pledge (stake BNB)", () => {
    it("reverts with WrongPledge unless msg.value is exactly the node's price", async () => {
      const { pool, alice } = await loadFixture(funded);
      for (const value of [0n, PRICE[0] - 1n, PRICE[0] + 1n, PRICE[1]]) {
        await expect(pool.connect(alice).pledge(KIND.cellular, 0, { value }))
          .to.be.revertedWithCustomError(pool, "WrongPledge")
          .withArgs(value, PRICE[0]);
      }
      await expect(pool.connect(alice).pledge(KIND.core, 0, { value: PRICE[0] }))
        .to.be.revertedWithCustomError(pool, "WrongPledge")
        .withArgs(PRICE[0], PRICE[1]);
    });

    it("reverts with EmissionEndsTooEarly if rewards are not funded until the time that the staker passes as minEmissionEnd", async () => {
      const { pool, alice } = await loadFixture(funded);
      const end = await pool.emissionEnd();
      await expect(pool.connect(alice).pledge(KIND.cellular, end + 1n, { value: PRICE[0] }))
        .to.be.revertedWithCustomError(pool, "EmissionEndsTooEarly")
        .withArgs(end, end + 1n);
      await pool.connect(alice).pledge(KIND.cellular, end, { value: PRICE[0] });
    });

    it("reverts with CoreNotOpen for a core node (100 BNB) until enough cellular nodes (1 BNB) are staked", async () => {
      const { pool, alice } = await loadFixture(funded);
      await stakeNode(pool, alice, KIND.cellular);
      await expect(pool.connect(alice).pledge(KIND.core, 0, { value: PRICE[1] }))
        .to.be.revertedWithCustomError(pool, "CoreNotOpen")
        .withArgs(1, 3);
    });

    it("enables core nodes (100 BNB) permanently once the required number of cellular nodes (1 BNB) is reached [STAKE-8]", async () => {
      const fixture = await loadFixture(funded);
      const { pool, alice, bob } = fixture;
      await stakeNode(pool, alice, KIND.cellular);
      await stakeNode(pool, alice, KIND.cellular);
      await expect(pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] })).to.emit(pool, "CoreOpened");
      expect(await pool.coreOpen()).to.equal(true);
      await time.increase(LOCK);
      await pool.connect(alice).withdraw(1, NOBODY);
      expect(await pool.nodeCount(KIND.cellular)).to.equal(2);
      await stakeNode(pool, bob, KIND.core);
      await expect(pool.connect(bob).pledge(KIND.cellular, 0, { value: PRICE[0] })).to.not.emit(pool, "CoreOpened");
    });

    it("counts withdrawn 1 BNB stakes, but not renewals, toward the number of such stakes that enables 100 BNB stakes", async () => {
      const { pool, alice, bob, carol } = await deployNodes({ cellularCap: 4, coreOpensAt: 3 });
      for (const owner of [alice, bob]) await stakeNode(pool, owner, KIND.cellular);
      await time.increase(LOCK);
      await pool.connect(alice).withdraw(1, NOBODY);
      await pool.connect(bob).repledge(2, 0);
      await expect(stakeNode(pool, carol, KIND.core))
        .to.be.revertedWithCustomError(pool, "CoreNotOpen")
        .withArgs(2, 3);
      await expect(pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] })).to.emit(pool, "CoreOpened");
      for (const owner of [alice, bob]) await stakeNode(pool, owner, KIND.cellular);
      await stakeNode(pool, carol, KIND.core);
      expect([await pool.nodeCount(KIND.cellular), await pool.nodeCount(KIND.core)]).to.deep.equal([4n, 1n]);
    });

    it("reverts the second of two stakes in one block that compete for the last node under the cap, and takes no BNB from it", async () => {
      const { pool, alice, bob } = await loadFixture(funded);
      await stakeNode(pool, alice, KIND.cellular);
      await stakeNode(pool, alice, KIND.cellular);
      await network.provider.send("evm_setAutomine", [false]);
      const options = { value: PRICE[0], gasLimit: 400_000 };
      const first = await pool.connect(alice).pledge(KIND.cellular, 0, { ...options, gasPrice: 10n ** 11n });
      const second = await pool.connect(bob).pledge(KIND.cellular, 0, { ...options, gasPrice: 10n ** 10n });
      await mine();
      await network.provider.send("evm_setAutomine", [true]);
      const receipts = await Promise.all(
        [first, second].map(({ hash }) => ethers.provider.getTransactionReceipt(hash)),
      );
      expect(receipts.map((receipt) => receipt?.status)).to.deep.equal([1, 0]);
      expect(receipts[0]!.blockNumber).to.equal(receipts[1]!.blockNumber);
      expect(await ethers.provider.getBalance(pool)).to.equal(3n * PRICE[0]);
      expect(await pool.lastPosition()).to.equal(3);
      await expect(pool.connect(bob).pledge(KIND.cellular, 0, { value: PRICE[0] }))
        .to.be.revertedWithCustomError(pool, "NodeCapReached")
        .withArgs(KIND.cellular, 3);
    });

    it("reserves one core node for each genesis operator, who can stake it before core nodes are enabled for others [STAKE-8]", async () => {
      const fixture = await loadFixture(funded);
      const { pool, alice, bob, operators } = fixture;
      await stakeNode(pool, operators[0]!, KIND.core);
      expect(await pool.reservedCoreNodes()).to.equal(3);
      await expect(pool.connect(operators[0]!).pledge(KIND.core, 0, { value: PRICE[1] }))
        .to.be.revertedWithCustomError(pool, "CoreNotOpen")
        .withArgs(0, 3);
      await fillCellular(fixture);
      await stakeNode(pool, alice, KIND.core);
      await stakeNode(pool, bob, KIND.core);
      for (const account of [alice, operators[0]!]) {
        await expect(pool.connect(account).pledge(KIND.core, 0, { value: PRICE[1] }))
          .to.be.revertedWithCustomError(pool, "NodeCapReached")
          .withArgs(KIND.core, 6);
      }
      for (const operator of operators.slice(1)) await stakeNode(pool, operator, KIND.core);
      expect(await pool.nodeCount(KIND.core)).to.equal(6);
      expect(await pool.reservedCoreNodes()).to.equal(0);
    });

    it("opens a staking position that is locked for two years, and emits NodePledged", async () => {
      const { pool, alice, start } = await loadFixture(funded);
      await at(start + 50n);
      await expect(pool.connect(alice).pledge(KIND.cellular, 0, { value: PRICE[0] }))
        .to.emit(pool, "NodePledged")
        .withArgs(1, await alice.getAddress(), KIND.cellular, start + 50n + LOCK);
      const period = await pool.earningPeriodOf(1);
      expect(period).to.deep.equal([await alice.getAddress(), PRICE[0], start + 50n, 0, 0, 0]);
      expect(await pool.stateOf(1)).to.equal(STATE.held);
      expect(await pool.kindOf(1)).to.equal(KIND.cellular);
      expect(await pool.principalOf(1)).to.equal(PRICE[0]);
      expect(await pool.endOf(1)).to.equal(start + 50n + LOCK);
      expect(await pool.withdrawableAt(1)).to.equal(start + 50n + LOCK);
      expect(await pool.totalPrincipal()).to.equal(PRICE[0]);
    });
  });

  describe("withdraw", () => {
    it("reverts for an unknown position", async () => {
      const { pool } = await loadFixture(staked);
      await expect(pool.withdraw(9, NOBODY)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
    });

    it("reverts with NotPositionOwner for any caller but the owner, and with ZeroReceiver for the zero address", async () => {
      const { pool, alice, bob, position, end } = await loadFixture(staked);
      await at(end);
      await expect(pool.connect(bob).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
      await expect(pool.connect(alice).withdraw(position, ZeroAddress)).to.be.revertedWithCustomError(
        pool,
        "ZeroReceiver",
      );
    });

    it("reverts with NodeLocked one second before the lock period ends, and returns the BNB when it ends", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await at(end - 1n);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "NodeLocked")
        .withArgs(end - 1n, end);
      await at(end);
      const withdrawal = await pool.connect(alice).withdraw(position, NOBODY);
      await expect(withdrawal).to.emit(pool, "NodeWithdrawn").withArgs(position, NOBODY, PRICE[0]);
      await expect(withdrawal).to.changeEtherBalances([pool, NOBODY], [-PRICE[0], PRICE[0]]);
      expect(await pool.stateOf(position)).to.equal(STATE.withdrawn);
      expect(await pool.principalOf(position)).to.equal(0);
      expect(await pool.totalPrincipal()).to.equal(0);
      expect(await pool.nodeCount(KIND.cellular)).to.equal(0);
    });

    it("reverts with PrincipalGone if the same position is withdrawn twice", async () => {
      const { pool, alice, bob, position, end } = await loadFixture(staked);
      await stakeNode(pool, bob, KIND.cellular);
      await at(end);
      await pool.connect(alice).withdraw(position, NOBODY);
      await expect(pool.connect(alice).withdraw(position, NOBODY))
        .to.be.revertedWithCustomError(pool, "PrincipalGone")
        .withArgs(position, STATE.withdrawn);
    });

    it("returns the BNB even while COS transfers fail, and leaves the reward claimable later [STAKE-7]", async () => {
      const hostile = await deploy<HostileERC20Mock>("HostileERC20Mock");
      const fixture = await deployNodes({ cos: await hostile.getAddress() });
      const { pool, alice } = fixture;
      await hostile.mint(fixture.vault, RATE * DAY);
      await asVault(fixture, async (vault) => {
        await hostile.connect(vault).approve(pool, MaxUint256);
        await stakeNode(pool, alice, KIND.cellular);
        await pool.connect(vault).fund(RATE * DAY, (await now()) + DAY + 1n);
      });
      await hostile.setReturnsFalse(true);
      await time.increase(LOCK);
      await expect(pool.connect(alice).claim(1, NOBODY)).to.be.revertedWithCustomError(
        pool,
        "SafeERC20FailedOperation",
      );
      await expect(pool.connect(alice).withdraw(1, NOBODY)).to.changeEtherBalance(NOBODY, PRICE[0]);
      await hostile.setReturnsFalse(false);
      await expect(pool.connect(alice).claim(1, NOBODY)).to.changeTokenBalance(hostile, NOBODY, RATE * DAY);
    });

    it("reverts if the receiver rejects BNB, and lets the owner withdraw to another address", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      const receiver = await deploy<OperatorMock>("OperatorMock");
      await receiver.setRejects(true);
      await at(end);
      await expect(pool.connect(alice).withdraw(position, receiver)).to.be.revertedWithCustomError(
        receiver,
        "NativeTransferRejected",
      );
      expect(await pool.stateOf(position)).to.equal(STATE.held);
      await expect(pool.connect(alice).withdraw(position, NOBODY)).to.changeEtherBalance(NOBODY, PRICE[0]);
    });

    it("pays only once if the receiver tries to reenter withdraw or claim", async () => {
      const fixture = await loadFixture(funded);
      const { pool, bob } = fixture;
      const receiver = await deploy<OperatorMock>("OperatorMock");
      const call = pool.interface.encodeFunctionData("pledge", [KIND.cellular, 0]);
      await receiver.execute(pool, call, { value: PRICE[0] });
      await stakeNode(pool, bob, KIND.cellular);
      await time.increase(LOCK);
      const withdrawal = pool.interface.encodeFunctionData("withdraw", [1, await receiver.getAddress()]);
      for (const reaction of [withdrawal, pool.interface.encodeFunctionData("claim", [1, NOBODY])]) {
        const snapshot = (await network.provider.send("evm_snapshot")) as string;
        await receiver.setReaction(pool, reaction);
        await receiver.execute(pool, withdrawal);
        expect(await receiver.reacted()).to.equal(false);
        expect(pool.interface.parseError(await receiver.returnData())?.name).to.equal("ReentrancyGuardReentrantCall");
        expect(await ethers.provider.getBalance(receiver)).to.equal(PRICE[0]);
        expect(await ethers.provider.getBalance(pool)).to.equal(PRICE[0]);
        await network.provider.send("evm_revert", [snapshot]);
      }
    });

    it("pays only the staked amount even if extra BNB was forced into the pool, which rejects plain transfers [STAKE-1]", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await setBalance(await pool.getAddress(), PRICE[0] + 12_345n);
      expect(await pool.totalPrincipal()).to.equal(PRICE[0]);
      await expect(alice.sendTransaction({ to: pool, value: 1 })).to.be.reverted;
      await at(end);
      await pool.connect(alice).withdraw(position, NOBODY);
      expect(await ethers.provider.getBalance(pool)).to.equal(12_345);
      await expect(pool.sweepSlashed()).to.be.revertedWithCustomError(pool, "NothingToSweep");
    });
  });

  describe("repledge (renew a stake)", () => {
    it("reverts with UnknownPosition for an unknown position, and with NotPositionOwner for any caller but the owner", async () => {
      const { pool, bob, alice, position, end } = await loadFixture(staked);
      await expect(pool.repledge(9, 0)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
      await at(end);
      await expect(pool.connect(bob).repledge(position, 0))
        .to.be.revertedWithCustomError(pool, "NotPositionOwner")
        .withArgs(await bob.getAddress(), await alice.getAddress());
    });

    it("reverts with NotEnded one second before the lock period ends, and renews the stake when it ends", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await at(end - 1n);
      await expect(pool.connect(alice).repledge(position, 0))
        .to.be.revertedWithCustomError(pool, "NotEnded")
        .withArgs(end - 1n, end);
      await at(end);
      await expect(pool.connect(alice).repledge(position, 0))
        .to.emit(pool, "NodeRenewed")
        .withArgs(position, position + 1n);
    });

    it("reverts with WrongNodeState for a position that was already renewed, withdrawn or released", async () => {
      const { pool, alice, position } = await loadFixture(staked);
      const renewed = await stakeNode(pool, alice, KIND.cellular);
      const released = await stakeNode(pool, alice, KIND.cellular);
      await time.increaseTo((await pool.endOf(released)) + IDLE);
      await pool.connect(alice).withdraw(position, NOBODY);
      await pool.connect(alice).repledge(renewed, 0);
      await pool.release(released);
      for (const [id, state] of [
        [position, STATE.withdrawn],
        [renewed, STATE.renewed],
        [released, STATE.released],
      ] as const) {
        await expect(pool.connect(alice).repledge(id, 0))
          .to.be.revertedWithCustomError(pool, "WrongNodeState")
          .withArgs(id, state, STATE.held);
      }
      await expect(pool.connect(alice).withdraw(renewed, NOBODY))
        .to.be.revertedWithCustomError(pool, "PrincipalGone")
        .withArgs(renewed, STATE.renewed);
    });

    it("reverts with EmissionEndsTooEarly if rewards are not funded until the time that the staker passes as minEmissionEnd", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      const last = await pool.emissionEnd();
      await at(end);
      await expect(pool.connect(alice).repledge(position, last + 1n))
        .to.be.revertedWithCustomError(pool, "EmissionEndsTooEarly")
        .withArgs(last, last + 1n);
    });

    it("renews a stake even when the node cap is reached, and makes each lock period's reward claimable at its own end", async () => {
      const fixture = await loadFixture(staked);
      const { pool, cos, alice, bob, position, from, end } = fixture;
      await fillCellular(fixture);
      await at(end);
      const sent = await pool.connect(alice).repledge(position, 0);
      const renewal = await pool.lastPosition();
      await expect(sent).to.changeEtherBalance(pool, 0);
      await expect(sent)
        .to.emit(pool, "NodePledged")
        .withArgs(renewal, await alice.getAddress(), KIND.cellular, end + LOCK);
      expect(await pool.nodeCount(KIND.cellular)).to.equal(3);
      await expect(pool.connect(bob).pledge(KIND.cellular, 0, { value: PRICE[0] })).to.be.revertedWithCustomError(
        pool,
        "NodeCapReached",
      );
      expect(await pool.principalOf(position)).to.equal(0);
      expect(await pool.principalOf(renewal)).to.equal(PRICE[0]);
      expect(await pool.totalPrincipal()).to.equal(3n * PRICE[0]);
      await pool.connect(alice).claim(position, NOBODY);
      expect(await cos.balanceOf(NOBODY)).to.be.greaterThan(((end - from) * RATE) / 3n);
      const next = (await now()) + 1n;
      await time.setNextBlockTimestamp(next);
      await expect(pool.connect(alice).claim(renewal, NOBODY))
        .to.be.revertedWithCustomError(pool, "NotEnded")
        .withArgs(next, end + LOCK);
    });
  });

  describe("release (free an expired stake's place under the node cap)", () => {
    it("reverts for an unknown position", async () => {
      const { pool } = await loadFixture(staked);
      await expect(pool.release(9)).to.be.revertedWithCustomError(pool, "UnknownPosition").withArgs(9);
    });

    it("reverts with WrongNodeState for a position that was already withdrawn", async () => {
      const { pool, alice, position, end } = await loadFixture(staked);
      await at(end);
      await pool.connect(alice).withdraw(position, NOBODY);
      await time.increase(IDLE);
      await expect(pool.release(position))
        .to.be.revertedWithCustomError(pool, "WrongNodeState")
        .withArgs(position, STATE.withdrawn, STATE.held);
    });

    it("reverts with NotIdle until 30 days after expiry, then lets another account stake while the owner can still withdraw", async () => {
      const fixture = await loadFixture(staked);
      const { pool, alice, bob, position, end } = fixture;
      await fillCellular(fixture);
      await at(end + IDLE - 1n);
      await expect(pool.connect(bob).release(position))
        .to.be.revertedWithCustomError(pool, "NotIdle")
        .withArgs(end + IDLE - 1n, end + IDLE);
      await at(end + IDLE);
      await expect(pool.connect(bob).release(position)).to.emit(pool, "NodeReleased").withArgs(position, KIND.cellular);
      await stakeNode(pool, bob, KIND.cellular);
      expect(await pool.stateOf(position)).to.equal(STATE.released);
      await pool.connect(alice).claim(position, NOBODY);
      await expect(pool.connect(alice).withdraw(position, NOBODY)).to.changeEtherBalance(NOBODY, PRICE[0]);
      expect(await pool.nodeCount(KIND.cellular)).to.equal(3);
    });

    it("reverts with NotIdle while the node is a validator's collateral, and until 30 days after its unbonding ends", async () => {
      const { pool, byRegistry, operator, position, end } = await loadFixture(bound);
      await at(end + 2n * IDLE);
      await expect(pool.release(position))
        .to.be.revertedWithCustomError(pool, "NotIdle")
        .withArgs(end + 2n * IDLE, FOREVER + IDLE);
      await byRegistry.unbind(operator);
      const free = (await now()) + BOND;
      await at(free + IDLE - 1n);
      await expect(pool.release(position))
        .to.be.revertedWithCustomError(pool, "NotIdle")
        .withArgs(free + IDLE - 1n, free + IDLE);
      await at(free + IDLE);
      await pool.release(position);
      expect(await pool.nodeCount(KIND.core)).to.equal(0);
    });
  });
});
