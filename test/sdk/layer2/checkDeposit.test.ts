import { expect } from "chai";
import { ethers } from "hardhat";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { checkDeposit } from "../../../sdk/layer2/checkDeposit";
import { BNB_ASSET, Bank, deployVault, load, somebody } from "../../support/layer2/vault";
import { loadSharedFixture } from "../../support/sharedFixture";

/** A vault that holds 60 wei under a cap of 100 wei, and 5 swords. */
async function deployed() {
  const fixture = await loadSharedFixture(deployVault);
  const bankOf = new Bank(fixture);
  await fixture.bank.setDepositCap(BNB_ASSET, 100);
  await bankOf.deposit(BNB_ASSET, 60n, somebody(0).address);
  await bankOf.depositItems(fixture.sword, 5n, somebody(0).address);
  const vault = new ContractClient(await fixture.bank.getAddress(), ROLLUP_VAULT, ethers.provider);
  const checkBnb = (amount: bigint) => checkDeposit(vault, { asset: BNB_ASSET, amount });
  const checkSwords = (amount: bigint) => checkDeposit(vault, { item: fixture.sword, amount });
  return { bank: fixture.bank, bankOf, checkBnb, checkSwords };
}

describe("checkDeposit", () => {
  it("allows a deposit that exactly fills the cap, and reports DepositCapExceeded for one wei more", async () => {
    const { checkBnb } = await load(deployed);
    expect(await checkBnb(40n)).to.deep.equal({ error: undefined, room: 40n });
    expect(await checkBnb(41n)).to.deep.equal({ error: "DepositCapExceeded", room: 40n });
  });

  it("reports no remaining capacity if the cap is below the vault's holdings", async () => {
    const { bank, checkBnb } = await load(deployed);
    await bank.setDepositCap(BNB_ASSET, 10);
    expect(await checkBnb(1n)).to.deep.equal({ error: "DepositCapExceeded", room: 0n });
  });

  it("reports DepositTooLarge if the vault would hold 2^64 of an item", async () => {
    const { checkSwords } = await load(deployed);
    const room = 2n ** 64n - 6n;
    expect(await checkSwords(room)).to.deep.equal({ error: undefined, room });
    expect(await checkSwords(room + 1n)).to.deep.equal({ error: "DepositTooLarge", room });
  });

  it("reports DepositsAreStopped for assets and items while deposits are stopped", async () => {
    const { bank, checkBnb, checkSwords } = await load(deployed);
    await bank.stopDeposits();
    expect(await checkBnb(1n)).to.deep.equal({ error: "DepositsAreStopped", room: 0n });
    expect(await checkSwords(1n)).to.deep.equal({ error: "DepositsAreStopped", room: 0n });
  });
});
