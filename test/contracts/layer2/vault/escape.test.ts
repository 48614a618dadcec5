import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, getBytes, hexlify } from "ethers";
import type { OperatorMock } from "../../../../typechain-types";
import { deploy } from "../../../support/contracts/crosschain";
import { PARAMS } from "../../../support/layer2/rollup";
import {
  BNB_ASSET,
  Bank,
  GOLD_ASSET,
  deployVault,
  load,
  rootOfPath,
  somebody,
  withdraw,
  type LeafProofStruct,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const bob = somebody(1);

/** Leaves of alice: account 1, BNB 2, item 5, allowance 6, an exit of 100 wei 7; of bob: account 3, gold 4. */
async function posted() {
  const fixture = await loadSharedFixture(deployVault);
  const bankOf = new Bank(fixture);
  const { sword } = fixture;
  await bankOf.deposit(BNB_ASSET, 1_000n, alice.address);
  await bankOf.deposit(GOLD_ASSET, 500n, bob.address);
  await bankOf.post();
  expect(bankOf.ledger.nextLeaf).to.equal(5);
  await bankOf.depositItems(sword, 10n, alice.address, 1);
  await bankOf.depositAllowance(sword, 20n, alice.address, 1);
  await bankOf.post();
  await bankOf.post([alice.key, withdraw(2, 100n), 0n]);
  return { ...fixture, bankOf };
}

async function frozen() {
  const fixture = await posted();
  const batch = await fixture.bankOf.freeze();
  return { ...fixture, batch };
}

describe("RollupVault: escape, which pays out L2 balances and items after the rollup is frozen", () => {
  it("reverts with RollupIsNotFrozen before the rollup is frozen", async () => {
    const { rollup, bank, bankOf } = await load(posted);
    await bankOf.finalize();
    const { batch } = bankOf.layer2.latest;
    const proofs = [bankOf.proof(2), bankOf.proof(1)] as const;
    await expect(bank.escape(batch, ...proofs)).to.be.revertedWithCustomError(rollup, "RollupIsNotFrozen");
  });

  it("reverts with NotTheLastFinal for a final batch that is older than the frozen state", async () => {
    const { rollup, bank, bankOf } = await load(posted);
    const older = bankOf.layer2.batches[2]!.batch;
    await bankOf.freeze();
    await expect(bank.escape(older, bankOf.proof(2), bankOf.proof(1)))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(3);
  });

  it("reverts for a batch that was not final when the rollup froze, and pays from the last final batch", async () => {
    const { rollup, bank, bankOf } = await load(posted);
    const { batch } = bankOf.layer2.latest;
    // Posting has been idle for a long time. The returning poster's batch is proven false, and its parent becomes the
    // end.
    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    const false_ = await bankOf.lieAndProve(bankOf.body([alice.key, withdraw(2, 900n), 1n]));
    expect((await rollup.head()).frozen).to.equal(true);
    const proofs = [bankOf.proof(2), bankOf.proof(1)] as const;
    await expect(bank.escape(false_.batch, ...proofs))
      .to.be.revertedWithCustomError(rollup, "NotTheLastFinal")
      .withArgs(5);
    await expect(bank.escape({ ...false_.batch, number: 4n }, ...proofs)).to.be.revertedWithCustomError(
      rollup,
      "NotCanonical",
    );
    await expect(bank.escape(batch, ...proofs)).to.changeEtherBalance(alice.address, 900);
  });

  it("reverts with WrongLeaf for a forged balance that is not in the frozen state", async () => {
    const { bank, bankOf, batch } = await load(frozen);
    const more = bankOf.proof(2);
    const forged = { ...more, leaf: more.leaf.slice(0, -4) + "ffff" };
    await expect(bank.escape(batch, forged, bankOf.proof(1)))
      .to.be.revertedWithCustomError(bank, "WrongLeaf")
      .withArgs(2, rootOfPath(forged), batch.state.root);
  });

  it("reverts with WrongLeafKind if the proven leaf is an account or a withdrawal", async () => {
    const { bank, bankOf, batch } = await load(frozen);
    for (const [index, kind] of [
      [1, 1],
      [7, 7],
    ] as const) {
      await expect(bank.escape(batch, bankOf.proof(index), bankOf.proof(1)))
        .to.be.revertedWithCustomError(bank, "WrongLeafKind")
        .withArgs(index, kind);
    }
  });

  it("reverts if the account proof is for another account than the balance's, or has a forged owner", async () => {
    const { bank, bankOf, batch } = await load(frozen);
    await expect(bank.escape(batch, bankOf.proof(2), bankOf.proof(3)))
      .to.be.revertedWithCustomError(bank, "LeafReferenceMismatch")
      .withArgs(3, 1);
    const account = bankOf.proof(1);
    const forged: LeafProofStruct = { ...account, leaf: "0x01" + bob.address.slice(2) + account.leaf.slice(44) };
    await expect(bank.escape(batch, bankOf.proof(2), forged))
      .to.be.revertedWithCustomError(bank, "WrongLeaf")
      .withArgs(1, rootOfPath(forged), batch.state.root);
  });

  it("reverts with LeafClaimed if the same balance, item or mint allowance is claimed twice", async () => {
    const { bank, bankOf, batch } = await load(frozen);
    for (const index of [2, 5, 6]) {
      const proofs = [bankOf.proof(index), bankOf.proof(1)] as const;
      await bank.escape(batch, ...proofs);
      await expect(bank.escape(batch, ...proofs))
        .to.be.revertedWithCustomError(bank, "LeafClaimed")
        .withArgs(index);
    }
  });

  it("pays a BNB or token balance to the account's owner, regardless of the caller", async () => {
    const { bank, bankOf, batch, games, stranger } = await load(frozen);
    const sent = bank.connect(stranger).escape(batch, bankOf.proof(2), bankOf.proof(1));
    await expect(sent).to.emit(bank, "ExitClaimed").withArgs(2, alice.address, BNB_ASSET, 900);
    await expect(sent).to.changeEtherBalances([bank, alice.address], [-900, 900]);
    const gold = bank.escape(batch, bankOf.proof(4), bankOf.proof(3));
    await expect(gold).to.changeTokenBalances(games.gold, [bank, bob.address], [-500, 500]);
  });

  it("pays out both items and unused mint allowances as items to the account's owner", async () => {
    const { bank, bankOf, batch, assets, sword } = await load(frozen);
    await expect(bank.escape(batch, bankOf.proof(5), bankOf.proof(1)))
      .to.emit(bank, "ItemExitClaimed")
      .withArgs(5, alice.address, sword, 10);
    await expect(bank.escape(batch, bankOf.proof(6), bankOf.proof(1)))
      .to.emit(bank, "ItemExitClaimed")
      .withArgs(6, alice.address, sword, 20);
    expect(await assets.balanceOf(alice.address, sword)).to.equal(30);
    expect(await bank.heldItemsOf(sword)).to.equal(0);
  });

  it("succeeds with a payout of zero for an empty balance", async () => {
    const { bank, bankOf } = await load(posted);
    await bankOf.post([alice.key, withdraw(2, 900n), 1n]);
    const batch = await bankOf.freeze();
    await expect(bank.escape(batch, bankOf.proof(2), bankOf.proof(1)))
      .to.emit(bank, "ExitClaimed")
      .withArgs(2, alice.address, BNB_ASSET, 0);
  });

  it("pays zero for a used-up mint allowance, and pays the items that were minted from it", async () => {
    const { bank, bankOf, assets, sword } = await load(posted);
    await bankOf.post([alice.key, { kind: "ItemMint", allowance: 6, to: 1, amount: 20n }, 1n]);
    const batch = await bankOf.freeze();
    const minted = bankOf.ledger.nextLeaf - 1;
    await expect(bank.escape(batch, bankOf.proof(6), bankOf.proof(1)))
      .to.emit(bank, "ItemExitClaimed")
      .withArgs(6, alice.address, sword, 0);
    expect(await assets.balanceOf(alice.address, sword)).to.equal(0);
    await expect(bank.escape(batch, bankOf.proof(minted), bankOf.proof(1)))
      .to.emit(bank, "ItemExitClaimed")
      .withArgs(minted, alice.address, sword, 20);
    expect(await assets.balanceOf(alice.address, sword)).to.equal(20);
  });

  it("reverts with WrongLeafKind for a pending withdrawal, which must be claimed with claimExit instead and is paid only once", async () => {
    const { bank, bankOf, batch } = await load(frozen);
    const exit = bankOf.proof(7);
    await expect(bank.claimExit(batch, exit)).to.changeEtherBalance(alice.address, 100);
    await expect(bank.claimExit(batch, exit)).to.be.revertedWithCustomError(bank, "LeafClaimed").withArgs(7);
    await expect(bank.escape(batch, exit, bankOf.proof(1)))
      .to.be.revertedWithCustomError(bank, "WrongLeafKind")
      .withArgs(7, 7);
    await bank.escape(batch, bankOf.proof(2), bankOf.proof(1));
    expect(await bank.heldOf(BNB_ASSET)).to.equal(0);
  });
});

describe("RollupVault: refund of unconsumed deposits after a freeze", () => {
  /** Entries 0 and 1 are consumed; 2 to 5 wait: BNB of alice's, swords, an allowance, a game; 6 is forced. */
  async function waiting() {
    const fixture = await loadSharedFixture(deployVault);
    const bankOf = new Bank(fixture);
    await bankOf.deposit(BNB_ASSET, 1_000n, alice.address);
    await bankOf.deposit(GOLD_ASSET, 500n, bob.address);
    await bankOf.post();
    await bankOf.deposit(BNB_ASSET, 300n, alice.address);
    await bankOf.depositItems(fixture.sword, 10n, alice.address);
    await bankOf.depositAllowance(fixture.sword, 20n, bob.address);
    await bankOf.listGame(BNB_ASSET);
    const contract = await deploy<OperatorMock>("OperatorMock");
    await bankOf.force(contract, withdraw(2, 1n));
    const entries = bankOf.layer2.entries.map((entry) => hexlify(entry));
    return { ...fixture, bankOf, entries };
  }

  async function waitingForEver() {
    const fixture = await waiting();
    await fixture.bankOf.freeze();
    return fixture;
  }

  it("reverts with RollupIsNotFrozen before the rollup is frozen", async () => {
    const { rollup, bank, entries } = await load(waiting);
    await expect(bank.refund(2, entries[2]!)).to.be.revertedWithCustomError(rollup, "RollupIsNotFrozen");
  });

  it("refunds the very first L1 queue entry if no batch has consumed any entry", async () => {
    const fixture = await loadSharedFixture(deployVault);
    const bankOf = new Bank(fixture);
    await bankOf.deposit(GOLD_ASSET, 300n, alice.address);
    await bankOf.freeze();
    const sent = fixture.bank.refund(0, bankOf.layer2.entries[0]!);
    await expect(sent).to.changeTokenBalance(fixture.games.gold, alice.address, 300);
  });

  it("reverts with L1QueueEntryConsumed for a deposit that the frozen state already includes", async () => {
    const { bank, entries } = await load(waitingForEver);
    for (const number of [0, 1]) {
      await expect(bank.refund(number, entries[number]!))
        .to.be.revertedWithCustomError(bank, "L1QueueEntryConsumed")
        .withArgs(number);
    }
  });

  it("reverts with L1QueueEntryMismatch for altered entry data or an entry number that does not exist", async () => {
    const { rollup, bank, entries } = await load(waitingForEver);
    const forged = hexlify(getBytes(entries[2]!).with(-1, 255));
    for (const [number, entry] of [
      [2, forged],
      [2, entries[3]!],
      [7, entries[2]!],
      [2, "0x"],
    ] as const) {
      await expect(bank.refund(number, entry)).to.be.revertedWithCustomError(rollup, "L1QueueEntryMismatch");
    }
  });

  it("reverts with NothingToRefund for a game listing or a forced transaction", async () => {
    const { bank, entries } = await load(waitingForEver);
    for (const number of [5, 6]) {
      await expect(bank.refund(number, entries[number]!))
        .to.be.revertedWithCustomError(bank, "NothingToRefund")
        .withArgs(number);
    }
  });

  it("reverts with L1QueueEntryRefunded if the same deposit is refunded twice", async () => {
    const { bank, entries } = await load(waitingForEver);
    for (const number of [2, 3, 4]) {
      await bank.refund(number, entries[number]!);
      await expect(bank.refund(number, entries[number]!))
        .to.be.revertedWithCustomError(bank, "L1QueueEntryRefunded")
        .withArgs(number);
      expect(await bank.isRefunded(number)).to.equal(true);
    }
  });

  it("pays BNB, items and mint allowances to the deposit's receiver, regardless of the caller [ROLLUP-5]", async () => {
    const { bank, entries, assets, sword, stranger } = await load(waitingForEver);
    const sent = bank.connect(stranger).refund(2, entries[2]!);
    await expect(sent).to.emit(bank, "Refunded").withArgs(2, alice.address);
    await expect(sent).to.changeEtherBalances([bank, alice.address], [-300, 300]);
    await bank.refund(3, entries[3]!);
    await bank.refund(4, entries[4]!);
    expect(await assets.balanceOf(alice.address, sword)).to.equal(10);
    expect(await assets.balanceOf(bob.address, sword)).to.equal(20);
    expect(await bank.heldItemsOf(sword)).to.equal(0);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(1_000);
  });

  it("refunds a deposit that only a rolled-back batch had consumed", async () => {
    const { bank, bankOf, entries, rollup } = await load(waiting);
    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    await bankOf.lieAndProve();
    expect((await rollup.head()).frozen).to.equal(true);
    await expect(bank.refund(2, entries[2]!)).to.changeEtherBalance(alice.address, 300);
  });

  it("defers the payout and emits PayoutDeferred if the receiver rejects BNB", async () => {
    const { bank, bankOf } = await load(waiting);
    const contract = await deploy<OperatorMock>("OperatorMock");
    const number = await bankOf.deposit(BNB_ASSET, 5n, await contract.getAddress());
    await contract.setRejects(true);
    await bankOf.freeze();
    await expect(bank.refund(number, bankOf.layer2.entries[Number(number)]!))
      .to.emit(bank, "PayoutDeferred")
      .withArgs(contract, ZeroAddress, 5);
  });
});
