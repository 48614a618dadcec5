import { expect } from "chai";
import { getBytes, parseEther } from "ethers";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { roleName } from "../../deploy/roles/roles";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { DAY, expectRevertsUntil } from "../support/boundary";
import { segmentOf } from "../support/layer2/ledger";
import { Layer2 } from "../support/layer2/rollup";
import { BNB_ASSET, withdraw } from "../support/layer2/vault";
import { executeDelayed, fundedAccount, giveCos } from "../support/scenes/mainnet";
import { LEAF, deployMainnetRollup, deposit, forceWithdrawal, leafProof } from "../support/scenes/mainnetRollup";

// The numbers in this file are written out on purpose, so that a change to the mainnet values fails a test.

const BNB = parseEther("1");
const BNB_CAP = parseEther("100");
const COS_CAP = parseEther("1000000");
const COS_ASSET = 1;

/** Mainnet after a user has deposited 10 BNB, and a batch has credited them. */
async function load() {
  const scene = await loadFixture(deployMainnetRollup);
  const user = await fundedAccount("user");
  await setBalance(user.address, 2n * BNB_CAP);
  const layer2 = new Layer2(scene);
  await deposit(layer2, scene.bank, user, 10n * BNB);
  await layer2.run([segmentOf(1)]);
  return { ...scene, user, layer2 };
}

type Scene = Awaited<ReturnType<typeof load>>;

async function setBnbCap(scene: Scene, cap: bigint): Promise<void> {
  const data = scene.bank.interface.encodeFunctionData("setDepositCap", [BNB_ASSET, cap]);
  await executeDelayed(scene, scene.multisig, [scene.bank, data]);
}

/** The two ways to block deposits. */
const BLOCKS: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
  "the guardian has stopped deposits": ({ bank, guardian }) => bank.connect(guardian).stopDeposits(),
  "the cap is below the vault's holdings": (scene) => setBnbCap(scene, 0n),
};

describe("RollupVault: deposit limits with mainnet parameters", () => {
  describe("deposit caps", () => {
    it("accepts 100 BNB in total from all users, and reverts with DepositCapExceeded for one wei more [ROLLUP-16]", async () => {
      const { bank, layer2, user, stranger } = await load();
      await deposit(layer2, bank, user, 90n * BNB);
      await expect(deposit(layer2, bank, stranger, 1n))
        .to.be.revertedWithCustomError(bank, "DepositCapExceeded")
        .withArgs(BNB_ASSET, BNB_CAP + 1n, BNB_CAP);
    });

    it("accepts 1,000,000 COS, and reverts with DepositCapExceeded for one wei more", async () => {
      const scene = await load();
      const { bank, rollup, user, deployment } = scene;
      await giveCos(scene, user, COS_CAP + 1n);
      await deployment.token!.cos.connect(user).approve(bank, COS_CAP + 1n);
      const value = await rollup.depositPrice();
      await expect(bank.connect(user).deposit(COS_ASSET, COS_CAP + 1n, user, 0, { value }))
        .to.be.revertedWithCustomError(bank, "DepositCapExceeded")
        .withArgs(COS_ASSET, COS_CAP + 1n, COS_CAP);
      await bank.connect(user).deposit(COS_ASSET, COS_CAP, user, 0, { value });
      expect(await bank.heldOf(COS_ASSET)).to.equal(COS_CAP);
    });

    it("accepts deposits again at the cap only once a withdrawal has been claimed", async () => {
      const { bank, layer2, user } = await load();
      await deposit(layer2, bank, user, 90n * BNB);
      await forceWithdrawal(layer2, user, BNB);
      const { batch } = await layer2.run([segmentOf(2)]);
      await time.increase(7n * DAY);
      await expect(deposit(layer2, bank, user, 1n)).to.be.revertedWithCustomError(bank, "DepositCapExceeded");
      // The second deposit has created two more leaves before the exit.
      await bank.connect(user).claimExit(batch, leafProof(layer2, LEAF.exit + 2));
      await deposit(layer2, bank, user, BNB);
      expect(await bank.heldOf(BNB_ASSET)).to.equal(BNB_CAP);
    });

    it("lets only the multisig raise a cap, and only through the timelock", async () => {
      const scene = await load();
      const { bank, manager, guardian, multisig, layer2, user } = scene;
      const raise = (caller: typeof guardian) => bank.connect(caller).setDepositCap(BNB_ASSET, BNB_CAP + 1n);
      await expect(raise(guardian)).to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized");
      await expect(raise(multisig)).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
      await setBnbCap(scene, BNB_CAP + 1n);
      await deposit(layer2, bank, user, 90n * BNB + 1n);
      expect(await bank.heldOf(BNB_ASSET)).to.equal(BNB_CAP + 1n);
    });
  });

  describe("stopDeposits", () => {
    it("immediately makes all three deposit functions revert with DepositsAreStopped when the guardian calls it [ROLLUP-16]", async () => {
      const { bank, rollup, guardian, user } = await load();
      await bank.connect(guardian).stopDeposits();
      const value = 1n + (await rollup.depositPrice());
      for (const name of ["deposit", "depositItems", "depositAllowance"] as const) {
        const sent = bank.connect(user)[name](0, 1, user, 0, { value });
        await expect(sent).to.be.revertedWithCustomError(bank, "DepositsAreStopped");
      }
    });

    it("reverts with AccessManagedUnauthorized for the multisig or any account other than the guardian", async () => {
      const { bank, multisig, stranger } = await load();
      for (const caller of [multisig, stranger]) {
        const sent = bank.connect(caller).stopDeposits();
        await expect(sent).to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized");
      }
    });

    it("stays in effect until the RECOVERY role calls resumeDeposits after a two-day timelock", async () => {
      const { bank, manager, guardian, multisig, stranger, layer2, user } = await load();
      await bank.connect(guardian).stopDeposits();
      for (const caller of [guardian, stranger]) {
        const sent = bank.connect(caller).resumeDeposits();
        await expect(sent).to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized");
      }
      const data = bank.interface.encodeFunctionData("resumeDeposits");
      expect(roleName(await manager.getTargetFunctionRole(bank, data))).to.equal("RECOVERY");
      await manager.connect(multisig).schedule(bank, data, 0);
      const readyAt = BigInt(await time.latest()) + 2n * DAY;
      await expectRevertsUntil(
        readyAt,
        () => bank.connect(multisig).resumeDeposits(),
        manager,
        "AccessManagerNotReady",
      );
      await deposit(layer2, bank, user, BNB);
      expect(await bank.heldOf(BNB_ASSET)).to.equal(11n * BNB);
    });
  });

  for (const [condition, block] of Object.entries(BLOCKS)) {
    describe(`while ${condition}`, () => {
      it("pays a forced withdrawal in full [ROLLUP-17]", async () => {
        const scene = await load();
        const { bank, layer2, user, stranger } = scene;
        await block(scene);
        await forceWithdrawal(layer2, user, 10n * BNB);
        const { batch } = await layer2.run([segmentOf(1)]);
        await time.increase(7n * DAY);
        const claimed = bank.connect(stranger).claimExit(batch, leafProof(layer2, LEAF.exit));
        await expect(claimed).to.changeEtherBalance(user, 10n * BNB);
      });

      it("lets a fast withdrawal be filled, and reimburses the filler [ROLLUP-17]", async () => {
        const scene = await load();
        const { bank, layer2, user, stranger, prover } = scene;
        await block(scene);
        const fee = BNB / 100n;
        const fillDeadline = BigInt(await time.latest()) + 3_600n;
        const transaction = withdraw(LEAF.balance, BNB, getBytes(user.address), fee, fillDeadline);
        await layer2.force(user, encodeTransaction(transaction));
        const { batch } = await layer2.run([segmentOf(1)]);
        const exit = leafProof(layer2, LEAF.exit);
        const filled = bank.connect(stranger).fillExit(exit.leaf, { value: BNB - fee });
        await expect(filled).to.changeEtherBalance(user, BNB - fee);
        await time.increase(7n * DAY);
        await expect(bank.connect(prover).claimExit(batch, exit)).to.changeEtherBalance(stranger, BNB);
      });

      it("pays out balances through the escape hatch and refunds queued deposits after a freeze [ROLLUP-17]", async () => {
        const scene = await load();
        const { bank, rollup, layer2, user, stranger } = scene;
        const { batch } = layer2.latest;
        const waiting = await deposit(layer2, bank, user, BNB);
        await block(scene);
        await time.increase(8n * DAY);
        await rollup.connect(stranger).freeze(batch, batch);
        const vault = bank.connect(stranger);
        const escaped = vault.escape(batch, leafProof(layer2, LEAF.balance), leafProof(layer2, LEAF.account));
        await expect(escaped).to.changeEtherBalance(user, 10n * BNB);
        await expect(vault.refund(waiting, layer2.entries[1]!)).to.changeEtherBalance(user, BNB);
      });
    });
  }
});
