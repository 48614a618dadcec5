import { loadFixture, setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, getCreateAddress } from "ethers";
import { ethers } from "hardhat";
import { lockboxRolesOf } from "../../support/contracts/lockbox";
import { REMOTE, UNLIMITED, actors, at } from "../../support/contracts/qsc";

/** Code that creates a contract from its calldata. */
const CREATOR_CODE = "0x365f5f37365f5ff000";

async function planned() {
  const [holder, gateway, creator, counterpart] = [1, 2, 3, 4].map(() => Wallet.createRandom().address) as [
    string,
    string,
    string,
    string,
  ];
  const trialCode = await ethers.provider.getCode(await ethers.deployContract("LockboxTrial"));
  for (const account of [holder, gateway]) await setCode(account, trialCode);
  await setCode(creator, CREATOR_CODE);
  const token = await ethers.deployContract("TaxingERC20Mock", [holder, 1_000n]);
  const factory = await ethers.getContractFactory("Lockbox");
  const links = [{ chainId: REMOTE, counterpart, inbound: UNLIMITED }];
  const { data } = await factory.getDeployTransaction(token, gateway, lockboxRolesOf(await actors()), links);
  const lockbox = getCreateAddress({ from: creator, nonce: 0 });
  const trial = await ethers.getContractAt("LockboxTrial", holder);
  const attempt = () =>
    trial.lockAndUnlock.staticCall(creator, data, lockbox, at(REMOTE, { address: counterpart }), 100n);
  return { token, holder, lockbox, attempt };
}

describe("LockboxTrial: simulated lock and release of a token", function () {
  it("returns the gas cost of a single token transfer, not of the round trip", async function () {
    const { token, attempt } = await loadFixture(planned);
    const plain = await attempt();
    await token.setTransferGas(1_000_000n);
    expect((await attempt()) - plain).to.be.closeTo(1_000_000n, 50_000n);
  });

  it("returns the gas cost of locking if it is higher than that of unlocking", async function () {
    const { token, holder, lockbox, attempt } = await loadFixture(planned);
    const plain = await attempt();
    // A surcharge adds a storage write and an event to the transfers of one sender.
    await token.setSurcharge(lockbox, -1n);
    expect(await attempt()).to.equal(plain);
    await token.setSurcharge(holder, 1n);
    expect(await attempt()).to.be.greaterThan(plain);
  });

  it("reports support for a message attribute when it stands in for the gateway", async function () {
    const trial = await ethers.deployContract("LockboxTrial");
    expect(await trial.supportsAttribute("0x00000000")).to.equal(true);
  });

  it("reverts with the token's own error if the token can be locked but not released", async function () {
    const { token, lockbox, attempt } = await loadFixture(planned);
    await token.setSurcharge(lockbox, 1n);
    await expect(attempt()).to.be.revertedWithCustomError(token, "ERC20InsufficientBalance").withArgs(lockbox, 0n, 1n);
  });
});
