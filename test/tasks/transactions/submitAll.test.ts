import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { openSession } from "../../../tasks/session";
import { submitAll } from "../../../tasks/transactions/submit";
import { errorMessageOf } from "../support";

describe("submitAll", () => {
  it("sends none of the calls if a later one would revert", async () => {
    const session = await openSession(hre, { quiet: true });
    const { address } = await session.signer();
    const manager = await ethers.deployContract("AccessManager", [address]);
    const to = await manager.getAddress();
    const label = (role: bigint) => ({
      what: `Label role ${role}`,
      call: { to, data: manager.interface.encodeFunctionData("labelRole", [role, "label"]) },
    });
    const nonce = await ethers.provider.getTransactionCount(address);
    // The label of role 0 is locked.
    expect(await errorMessageOf(submitAll(session, [label(1n), label(0n)]))).to.contain("nothing was sent");
    expect(await ethers.provider.getTransactionCount(address)).to.equal(nonce);
  });
});
