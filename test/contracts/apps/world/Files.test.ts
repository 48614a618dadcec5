import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, id } from "ethers";
import { DAY, MINIMUM, stakeCOS } from "../../../support/contracts/staking";
import { COMPLAINT_FEE as FEE, deployWorld } from "../../../support/contracts/world";

const DIGEST = id("file");
const MAX = 64 * 2 ** 20;
const UNTIL = 2n ** 40n;
const TEXT = "x".repeat(2_000);

/** Alice has staked and listed a file, and Bob has complained about it. */
async function complained() {
  const fixture = await deployWorld();
  const { files, staking, alice, bob } = fixture;
  await stakeCOS(staking, alice, 0, MINIMUM);
  await files.connect(alice).pin(DIGEST, 5);
  await files.connect(bob).complain(DIGEST, "It is mine.");
  return { ...fixture, openedAt: BigInt(await time.latest()) };
}

const loaded = () => loadFixture(complained);

describe("Files (file pinning registry)", () => {
  it("lets only an account with stake pin a file, of at most 64 MiB, and lets any account unpin its own [PIN-3]", async () => {
    const { files, alice, bob } = await loaded();
    await expect(files.connect(alice).pin(DIGEST, MAX)).to.emit(files, "FilePinned").withArgs(alice, DIGEST, MAX);
    await expect(files.connect(alice).pin(DIGEST, MAX + 1))
      .to.be.revertedWithCustomError(files, "FileTooLarge")
      .withArgs(MAX + 1, MAX);
    await expect(files.connect(bob).pin(DIGEST, 1))
      .to.be.revertedWithCustomError(files, "NothingPledged")
      .withArgs(bob);
    await expect(files.connect(bob).pin(DIGEST, 0)).to.emit(files, "FilePinned").withArgs(bob, DIGEST, 0);
    expect([await files.sizeOf(alice, DIGEST), await files.sizeOf(bob, DIGEST)]).to.deep.equal([MAX, 0]);
  });

  describe("complaints about a file", () => {
    it("charges the complaint fee, and does not block the file before a ruling", async () => {
      const { files, cos, bob, carol, openedAt } = await loaded();
      const sent = await files.connect(carol).complain(DIGEST, TEXT);
      await expect(sent).to.emit(files, "Complained").withArgs(2, DIGEST, carol, TEXT);
      await expect(sent).to.changeTokenBalances(cos, [carol, files], [-FEE, FEE]);
      expect(await files.complaintOf(1)).to.deep.equal([DIGEST, bob.address, openedAt]);
      expect([await files.complaintCount(), await files.blockedUntil(DIGEST)]).to.deep.equal([2, 0]);
    });

    it("lets anyone respond to a complaint, and reverts with TextTooLong for a text over 2,000 bytes", async () => {
      const { files, carol } = await loaded();
      await expect(files.connect(carol).respond(1, TEXT)).to.emit(files, "ComplaintResponded").withArgs(1, carol, TEXT);
      for (const sent of [() => files.respond(1, `${TEXT}x`), () => files.complain(DIGEST, `${TEXT}x`)]) {
        await expect(sent()).to.be.revertedWithCustomError(files, "TextTooLong").withArgs(2_001, 2_000);
      }
    });

    it("lets only the arbiter rule, and only between 7 and 45 days after the complaint [PIN-2]", async () => {
      const { files, bob, openedAt } = await loaded();
      const from = openedAt + 7n * DAY;
      const until = openedAt + 45n * DAY;
      await expect(files.connect(bob).rule(1, true, UNTIL))
        .to.be.revertedWithCustomError(files, "AccessManagedUnauthorized")
        .withArgs(bob);
      await time.setNextBlockTimestamp(from - 1n);
      await expect(files.rule(1, true, UNTIL))
        .to.be.revertedWithCustomError(files, "ComplaintTooYoung")
        .withArgs(from - 1n, from);
      for (const at of [from, until - 1n]) {
        await loaded();
        await time.setNextBlockTimestamp(at);
        await expect(files.rule(1, true, UNTIL)).to.emit(files, "ComplaintRuled");
      }
      await loaded();
      await time.setNextBlockTimestamp(until);
      await expect(files.rule(1, true, UNTIL))
        .to.be.revertedWithCustomError(files, "ComplaintTooOld")
        .withArgs(until, until);
    });

    it("blocks the file and refunds the fee if the complaint is upheld, even if the file was unpinned", async () => {
      const { files, cos, staking, alice, bob } = await loaded();
      await files.connect(alice).pin(DIGEST, 0);
      await time.increase(7n * DAY);
      const sent = await files.rule(1, true, UNTIL);
      await expect(sent).to.emit(files, "ComplaintRuled").withArgs(1, DIGEST, true, UNTIL);
      await expect(sent).to.changeTokenBalances(cos, [files, bob], [-FEE, FEE]);
      expect([await files.blockedUntil(DIGEST), await staking.stakedOf(alice)]).to.deep.equal([UNTIL, MINIMUM]);
    });

    it("keeps a file blocked and pays the fee to the treasury if an appeal is dismissed, and unblocks it if an appeal is upheld [PIN-1, PIN-2]", async () => {
      const { files, cos, treasury, alice } = await loaded();
      for (const reason of ["An appeal.", "A better one."]) await files.connect(alice).complain(DIGEST, reason);
      await time.increase(7n * DAY);
      await files.rule(1, true, UNTIL);
      const sent = await files.rule(2, false, 0);
      await expect(sent).to.emit(files, "ComplaintRuled").withArgs(2, DIGEST, false, UNTIL);
      await expect(sent).to.changeTokenBalances(cos, [files, treasury], [-FEE, FEE]);
      await files.rule(3, true, 0);
      expect(await files.blockedUntil(DIGEST)).to.equal(0);
    });

    it("lets anyone expire a complaint after 45 days, which refunds its fee", async () => {
      const { files, cos, bob, carol, openedAt } = await loaded();
      const from = openedAt + 45n * DAY;
      await time.setNextBlockTimestamp(from - 1n);
      await expect(files.expireComplaint(1))
        .to.be.revertedWithCustomError(files, "ComplaintTooYoung")
        .withArgs(from - 1n, from);
      await time.setNextBlockTimestamp(from);
      const sent = await files.connect(carol).expireComplaint(1);
      await expect(sent).to.emit(files, "ComplaintExpired").withArgs(1);
      await expect(sent).to.changeTokenBalances(cos, [files, bob], [-FEE, FEE]);
    });

    it("reverts with ComplaintNotOpen on a ruling, expiry or response for a closed or unknown complaint [PIN-1]", async () => {
      const { files, bob } = await loaded();
      await files.connect(bob).complain(DIGEST, "");
      await time.increase(7n * DAY);
      await files.rule(1, true, UNTIL);
      await time.increase(38n * DAY);
      await files.expireComplaint(2);
      for (const closed of [1, 2, 3]) {
        expect(await files.complaintOf(closed)).to.deep.equal([ZeroHash, ZeroAddress, 0]);
        for (const sent of [
          () => files.rule(closed, true, 0),
          () => files.expireComplaint(closed),
          () => files.respond(closed, ""),
        ]) {
          await expect(sent()).to.be.revertedWithCustomError(files, "ComplaintNotOpen").withArgs(closed);
        }
      }
    });
  });
});
