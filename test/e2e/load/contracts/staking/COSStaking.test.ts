import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { mined } from "../../../../../sdk/chain/mined";
import { DAY, LOCK, MINIMUM, deployCOSPool, stream } from "../../../../support/contracts/staking";

/** The index of the longest term. */
const TWO_YEARS = 4;

describe("COSStaking under load", () => {
  it("settles 100 expired positions of different owners and weeks within BSC's transaction gas cap", async () => {
    const fixture = await deployCOSPool();
    const { pool, cos, vault } = fixture;
    await stream(fixture, pool);
    for (let index = 1; index <= 100; index++) {
      const owner = await ethers.getImpersonatedSigner(toBeHex(0x1000 + index, 20));
      await setBalance(owner.address, parseEther("1"));
      await vault.transfer(cos, owner, MINIMUM);
      await cos.connect(owner).approve(pool, MINIMUM);
      await time.increase(7n * DAY);
      await pool.connect(owner).pledge(TWO_YEARS, MINIMUM, 0);
    }
    await time.increase(LOCK);
    expect((await mined(pool.sync())).gasUsed).to.be.at.most(16_777_216);
    expect(await pool.totalWeight()).to.equal(0);
  });
});
