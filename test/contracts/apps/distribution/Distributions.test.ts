import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { ethers } from "hardhat";
import { createSafe } from "../../../../devnet/rehearsal/safe";
import { lockedAt } from "../../../../protocol/token/allocation";
import { Vesting__factory } from "../../../../typechain-types";
import { deployDistributions } from "../../../support/contracts/distributions";
import { paramsOf } from "../../../support/contracts/qsc";

async function termsOf(address: string) {
  const wallet = Vesting__factory.connect(address, ethers.provider);
  return [await wallet.owner(), await wallet.start(), await wallet.duration(), await wallet.cliff()];
}

describe("Distributions (declared allocations and vesting of a new token)", function () {
  it("creates a vesting wallet with the declared schedule for each locked allocation [DIST-1]", async function () {
    const { of, distributions, token, free, locked } = await loadFixture(deployDistributions);
    const rows = [locked, free, { ...free, start: 1 }, { ...free, duration: 1, amount: 1n }];
    const declared = await distributions.declare("CHAOS", rows);
    const wallets = await distributions.walletsOf(token);
    await expect(declared)
      .to.emit(distributions, "DistributionDeclared")
      .withArgs(token, of.alice, rows.map(Object.values), [wallets[0], free.beneficiary, wallets[1], wallets[2]]);
    expect(await Promise.all(wallets.map(termsOf))).to.deep.equal([
      [free.beneficiary, locked.start, 1_000, locked.start + 100],
      [free.beneficiary, 1, 0, 1],
      [free.beneficiary, 0, 1, 0],
    ]);
  });

  it("vests the same amounts on chain as the TypeScript helper lockedAt computes, around a schedule's start, cliff and end", async function () {
    const { of, factory, code, distributions, token, locked } = await loadFixture(deployDistributions);
    const rows = [locked, { ...locked, duration: 0, cliff: 0 }];
    await distributions.declare("CHAOS", rows);
    const holdings = [...(await distributions.walletsOf(token))].map((account) => ({ account, amount: locked.amount }));
    await factory.connect(of.alice).createQSC(paramsOf(of, { holdings }), code);
    for (const [at, row] of rows.entries()) {
      const wallet = Vesting__factory.connect(holdings[at]!.account, ethers.provider);
      for (const moment of [-1, 0, 99, 100, 333, 999, 1_000, 2_000].map((seconds) => row.start + seconds)) {
        expect(await wallet["vestedAmount(address,uint64)"](token, moment)).to.equal(
          row.amount - lockedAt(row, moment),
        );
      }
    }
  });

  it("releases vested tokens to a beneficiary that is a Safe, on anyone's call", async function () {
    const { of, factory, code, distributions, token, locked } = await loadFixture(deployDistributions);
    const safe = await createSafe(of.admin);
    await distributions.declare("CHAOS", [{ ...locked, beneficiary: safe }]);
    const [account = ""] = await distributions.walletsOf(token);
    await factory.connect(of.alice).createQSC(paramsOf(of, { holdings: [{ account, amount: locked.amount }] }), code);
    await time.increaseTo(locked.start + locked.duration);
    await Vesting__factory.connect(account, of.carol)["release(address)"](token);
    expect(await (await ethers.getContractAt("QSC", token)).balanceOf(safe)).to.equal(locked.amount);
  });

  it("reverts with NotCertified if the issuer's certificate is missing or expired", async function () {
    const { of, distributions, validUntil, free } = await loadFixture(deployDistributions);
    await expect(distributions.connect(of.carol).declare("CHAOS", [free]))
      .to.be.revertedWithCustomError(distributions, "NotCertified")
      .withArgs(of.carol, 0);
    await time.setNextBlockTimestamp(validUntil);
    await expect(distributions.declare("CHAOS", [free]))
      .to.be.revertedWithCustomError(distributions, "NotCertified")
      .withArgs(of.alice, validUntil);
  });

  it("reverts if an allocation has no beneficiary, a zero amount, a label over 40 bytes or a cliff after its end", async function () {
    const { distributions, free, locked } = await loadFixture(deployDistributions);
    for (const fault of [{ beneficiary: ZeroAddress }, { amount: 0n }, { label: "x".repeat(41) }]) {
      await expect(distributions.declare("CHAOS", [locked, { ...free, ...fault }]))
        .to.be.revertedWithCustomError(distributions, "InvalidAllocation")
        .withArgs(1);
    }
    await expect(distributions.declare("CHAOS", [{ ...free, cliff: 1 }]))
      .to.be.revertedWithCustomError(new Vesting__factory(), "InvalidCliffDuration")
      .withArgs(1, 0);
  });

  it("lets an issuer replace its declared allocations until the token is created, then reverts with SymbolTaken [DIST-2]", async function () {
    const { of, factory, code, distributions, token, locked } = await loadFixture(deployDistributions);
    await distributions.declare("CHAOS", [locked, locked]);
    const earlier = await distributions.walletsOf(token);
    await distributions.declare("CHAOS", [locked]);
    const wallets = await distributions.walletsOf(token);
    expect(wallets).to.have.length(1);
    expect([...earlier]).not.to.include(wallets[0]);
    await factory.connect(of.alice).createQSC(paramsOf(of), code);
    await expect(distributions.declare("CHAOS", [locked]))
      .to.be.revertedWithCustomError(distributions, "SymbolTaken")
      .withArgs("CHAOS", token);
  });

  it("keeps a token's vesting wallet addresses the same if another issuer declares the same symbol before or after [DIST-3]", async function () {
    const { of, distributions, token, locked } = await loadFixture(deployDistributions);
    await distributions.declare("CHAOS", [locked]);
    const alone = await distributions.walletsOf(token);
    await loadFixture(deployDistributions);
    for (const issuer of [of.bob, of.alice, of.bob]) await distributions.connect(issuer).declare("CHAOS", [locked]);
    expect(await distributions.walletsOf(token)).to.deep.equal(alone);
  });

  it("accepts 16 allocations, and reverts with AllocationCountOutOfRange for 0 or 17", async function () {
    const { distributions, token, locked } = await loadFixture(deployDistributions);
    const rows = (length: number) => Array.from({ length }, () => ({ ...locked, label: "x".repeat(40) }));
    for (const count of [0, 17]) {
      await expect(distributions.declare("CHAOS", rows(count)))
        .to.be.revertedWithCustomError(distributions, "AllocationCountOutOfRange")
        .withArgs(count, 16);
    }
    await distributions.declare("CHAOS", rows(16));
    expect(await distributions.walletsOf(token)).to.have.length(16);
  });
});
