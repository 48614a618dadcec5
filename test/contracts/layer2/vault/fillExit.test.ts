import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, hexlify, keccak256, type SigningKey } from "ethers";
import { encodeLeaf, type LeafOf } from "../../../../protocol/layer2/ledger/leaves";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import type { OperatorMock } from "../../../../typechain-types";
import { deploy } from "../../../support/contracts/crosschain";
import {
  BNB_ASSET,
  Bank,
  GOLD_ASSET,
  bytesOf,
  deployVault,
  load,
  somebody,
  withdraw,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const bob = somebody(1);
const AMOUNT = 100n;
const FEE = 3n;
const value = AMOUNT - FEE;
/** The fill deadline of the withdrawals, which is an hour after the fixture was created. */
let fillDeadline = 0n;
const toBob = (from: number) => withdraw(from, AMOUNT, bytesOf(bob.address), FEE, fillDeadline);

/** The exit that `toBob(2)` makes at nonce 0, as a payer knows it before any batch. */
const exitOf = (change: Partial<LeafOf<"Exit">> = {}): string => {
  const parties = { owner: bytesOf(alice.address), receiver: bytesOf(bob.address), account: 1, nonce: 0n };
  const terms = { asset: BNB_ASSET, amount: AMOUNT, fee: FEE, fillDeadline };
  return hexlify(encodeLeaf({ kind: "Exit", ...parties, ...terms, ...change }));
};

/** Alice has BNB in leaf 2 of account 1, and gold in leaf 4 of account 3. */
async function funded() {
  const fixture = await loadSharedFixture(deployVault);
  const bankOf = new Bank(fixture);
  await bankOf.deposit(BNB_ASSET, 1_000n, alice.address);
  await bankOf.deposit(GOLD_ASSET, 1_000n, alice.address);
  await bankOf.post();
  fillDeadline = BigInt(await time.latest()) + 3_600n;
  return { ...fixture, bankOf, paying: fixture.bank.connect(fixture.payer) };
}

type Signed = readonly [SigningKey, Transaction, bigint];

/** Posts withdrawals, and waits until they are final. */
async function final(bankOf: Bank, ...transactions: Signed[]) {
  const { batch } = await bankOf.post(...transactions);
  await bankOf.finalize();
  return batch;
}

describe("RollupVault: fillExit, with which anyone (the filler) pays out a pending withdrawal early for a fee", () => {
  it("pays the receiver immediately, minus the fee, and repays the filler in full once the withdrawal is final", async () => {
    const { bank, bankOf, paying, payer } = await load(funded);
    const hash = keccak256(exitOf());
    const sent = paying.fillExit(exitOf(), { value });
    await expect(sent).to.emit(bank, "ExitFilled").withArgs(hash, payer, bob.address, value);
    await expect(sent).to.changeEtherBalances([payer, bob.address, bank], [-value, value, 0]);
    expect(await bank.fillOf(hash)).to.deep.equal([await payer.getAddress(), false]);
    const claim = bank.claimExit(await final(bankOf, [alice.key, toBob(2), 0n]), bankOf.proof(5));
    await expect(claim).to.changeEtherBalances([payer, bob.address, bank], [AMOUNT, 0, -AMOUNT]);
    expect(await bank.fillOf(hash)).to.deep.equal([await payer.getAddress(), true]);
  });

  it("fills a token withdrawal, and reverts with WrongAmountReceived if the token takes a transfer fee", async () => {
    const { bank, bankOf, paying, payer, games } = await load(funded);
    const exit = exitOf({ asset: GOLD_ASSET, account: 3 });
    await games.gold.setFee(5_000);
    await expect(paying.fillExit(exit)).to.be.revertedWithCustomError(bank, "WrongAmountReceived");
    await games.gold.setFee(0);
    const parties = [payer, bob.address, bank];
    await expect(paying.fillExit(exit)).to.changeTokenBalances(games.gold, parties, [-value, value, 0]);
    const claim = bank.claimExit(await final(bankOf, [alice.key, toBob(4), 0n]), bankOf.proof(5));
    await expect(claim).to.changeTokenBalances(games.gold, parties, [AMOUNT, 0, -AMOUNT]);
  });

  it("repays the filler even if a rollback moves the withdrawal to another leaf, but not again from a later withdrawal of the same amount", async () => {
    const { bank, bankOf, paying, payer } = await load(funded);
    await paying.fillExit(exitOf(), { value });
    await bankOf.lieAndProve(bankOf.body([alice.key, toBob(2), 0n]));
    const batch = await final(bankOf, [alice.key, toBob(4), 0n], [alice.key, toBob(2), 0n], [alice.key, toBob(2), 1n]);
    await expect(bank.claimExit(batch, bankOf.proof(6))).to.changeEtherBalances([payer, bob.address], [AMOUNT, 0]);
    await expect(bank.claimExit(batch, bankOf.proof(6))).to.be.revertedWithCustomError(bank, "LeafClaimed");
    await expect(bank.claimExit(batch, bankOf.proof(7))).to.changeEtherBalances([payer, bob.address], [0, AMOUNT]);
  });

  it("causes a loss only to the filler, not to the vault or the user, if the withdrawal never becomes final", async () => {
    const { bank, bankOf, paying } = await load(funded);
    await expect(paying.fillExit(exitOf(), { value })).to.changeEtherBalance(bank, 0);
    await bankOf.lieAndProve(bankOf.body([alice.key, toBob(2), 0n]));
    const escaping = bank.escape(await bankOf.freeze(), bankOf.proof(2), bankOf.proof(1));
    await expect(escaping).to.changeEtherBalance(alice.address, 1_000);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(0);
  });

  it("does not let a caller who alters any field of the withdrawal block the real filler or take that filler's repayment", async () => {
    const { bank, bankOf, paying, payer, stranger } = await load(funded);
    const thief = bytesOf(await payer.getAddress());
    for (const [change, paid] of [
      [{ amount: FEE + 1n }, 1n],
      [{ fee: AMOUNT - 1n }, 1n],
      [{ fee: AMOUNT + 1n }, 0n],
      [{ receiver: thief }, value],
      [{ owner: thief }, value],
      [{ asset: GOLD_ASSET }, 0n],
      [{ account: 3 }, value],
      [{ nonce: 1n }, value],
      [{ fillDeadline: fillDeadline + 1n }, value],
    ] as const) {
      await paying.fillExit(exitOf(change), { value: paid });
    }
    await bank.connect(stranger).fillExit(exitOf(), { value });
    const claim = bank.claimExit(await final(bankOf, [alice.key, toBob(2), 0n]), bankOf.proof(5));
    await expect(claim).to.changeEtherBalances([payer, stranger], [0, AMOUNT]);
  });

  it("reverts for a wrong msg.value, for data that is not a withdrawal, and for an unlisted asset", async () => {
    const { bank, paying } = await load(funded);
    for (const [exit, paid, required] of [
      [exitOf(), value - 1n, value],
      [exitOf(), value + 1n, value],
      [exitOf({ asset: GOLD_ASSET }), 1n, 0n],
    ] as const) {
      await expect(paying.fillExit(exit, { value: paid }))
        .to.be.revertedWithCustomError(bank, "WrongFillPayment")
        .withArgs(paid, required);
    }
    for (const bytes of ["0x", `${exitOf()}00`, exitOf().slice(0, -2), `0x08${exitOf().slice(4)}`]) {
      await expect(paying.fillExit(bytes, { value })).to.be.revertedWithCustomError(bank, "NotAnExit");
    }
    await expect(paying.fillExit(exitOf({ asset: 9 }))).to.be.revertedWithCustomError(bank, "AssetNotListed");
  });

  it("reverts with ExitPaid if the withdrawal is already filled or claimed", async () => {
    const { bank, bankOf, paying } = await load(funded);
    await bank.fillExit(exitOf({ nonce: 1n }), { value });
    await bank.claimExit(await final(bankOf, [alice.key, toBob(2), 0n]), bankOf.proof(5));
    for (const exit of [exitOf(), exitOf({ nonce: 1n })]) {
      await expect(paying.fillExit(exit, { value }))
        .to.be.revertedWithCustomError(bank, "ExitPaid")
        .withArgs(keccak256(exit));
    }
  });

  it("accepts a fill until the last second of the fill deadline, then reverts with FillDeadlinePassed [ROLLUP-14]", async () => {
    const { bank, paying } = await load(funded);
    await time.setNextBlockTimestamp(fillDeadline);
    await expect(paying.fillExit(exitOf(), { value })).to.emit(bank, "ExitFilled");
    await time.setNextBlockTimestamp(fillDeadline + 1n);
    await expect(paying.fillExit(exitOf({ nonce: 1n }), { value }))
      .to.be.revertedWithCustomError(bank, "FillDeadlinePassed")
      .withArgs(fillDeadline);
  });

  it("reverts with FillDeadlinePassed if the withdrawal is final or about to be, so that the receiver gets the full amount [ROLLUP-14]", async () => {
    const { bank, bankOf, paying, payer, rollup } = await load(funded);
    const { batch } = await bankOf.post([alice.key, toBob(2), 0n]);
    const finalAt = batch.postedAt + (await rollup.CHALLENGE_SECONDS());
    for (const at of [finalAt - 1n, finalAt]) {
      await time.setNextBlockTimestamp(at);
      await expect(paying.fillExit(exitOf(), { value })).to.be.revertedWithCustomError(bank, "FillDeadlinePassed");
    }
    await expect(bank.claimExit(batch, bankOf.proof(5))).to.changeEtherBalances([payer, bob.address], [0, AMOUNT]);
  });

  it("holds the payment in the vault as a debt if the receiver rejects BNB", async () => {
    const { bank, paying } = await load(funded);
    const contract = await deploy<OperatorMock>("OperatorMock");
    await contract.setRejects(true);
    const sent = paying.fillExit(exitOf({ receiver: bytesOf(await contract.getAddress()) }), { value });
    await expect(sent).to.changeEtherBalance(bank, value);
    expect(await bank.owed(contract, ZeroAddress)).to.equal(value);
  });
});
