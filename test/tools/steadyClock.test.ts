import { setTimeout as delay } from "node:timers/promises";
import { mine, takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { steadyClock } from "../../tools/hardhat/steadyClock";

describe("steadyClock (deterministic block timestamps in tests)", () => {
  before(() => {
    steadyClock.isOn = true;
  });
  after(() => {
    steadyClock.isOn = false;
  });

  async function send(): Promise<void> {
    const signer = await ethers.provider.getSigner();
    await signer.sendTransaction({ to: signer });
  }

  it("adds exactly one second per block, even after a real-time delay or with concurrent transactions", async () => {
    const start = await time.increase(1);
    await delay(2_100);
    await send();
    expect(await time.latest()).to.equal(start + 1);
    await Promise.all([send(), send(), mine(3)]);
    expect(await time.latest()).to.equal(start + 6);
  });

  it("uses a timestamp that the test sets, and continues from a restored snapshot", async () => {
    const start = await time.increase(1);
    const snapshot = await takeSnapshot();
    await time.setNextBlockTimestamp(start + 100);
    await send();
    expect(await time.latest()).to.equal(start + 100);
    await snapshot.restore();
    await send();
    expect(await time.latest()).to.equal(start + 1);
  });
});
