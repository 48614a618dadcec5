import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { nodeOf } from "../../protocol/names";
import { openSession } from "../../tasks/session";
import { buyName } from "../support/scenes/buyName";
import { signerAs } from "../support/scenes/accountScene";
import { afresh, errorMessageOf, run, running, type TasksFixture } from "./support";

describe("name:* tasks (account names)", () => {
  let fixture: TasksFixture;
  let ada = "";
  let bob = "";
  const ask = (name: string, args: object) => run(fixture.file, name, { from: "5", ...args });

  beforeEach(async () => {
    fixture = await afresh(running);
    [ada, bob] = (await ethers.getSigners()).slice(5).map(({ address }) => address) as [string, string];
  });

  it("register a name, give a subdomain to another account, and set and clear the primary name", async () => {
    const { token, names } = fixture.deployment;
    expect(await errorMessageOf(ask("name:register", { name: "Dice_" }))).to.contain("not a valid name");
    expect(await errorMessageOf(ask("name:register", { name: "dice" }))).to.contain("dice.cos costs");
    await token!.cos.connect(await signerAs(token!.ecosystemVault)).transfer(ada, await names!.priceOf("dice"));
    const clock = setInterval(() => void hre.network.provider.send("evm_increaseTime", [10]), 200);
    await ask("name:register", { name: "dice" }).finally(() => clearInterval(clock));
    expect(await errorMessageOf(ask("name:register", { name: "@dice" }))).to.contain("is already taken");

    await ask("name:give", { from: "dice", name: "bob@dice", to: bob });
    expect(await ask("name:show", { account: "bob@dice" })).to.deep.equal({ address: bob, name: "" });
    await ask("name:primary", { from: "bob.dice.cos", name: "bob@dice" });
    expect(await ask("name:show", { account: bob })).to.deep.equal({ address: bob, name: "bob.dice.cos" });
    await ask("name:primary", { none: true });
    expect(await ask("name:show", {})).to.deep.equal({ address: ada, name: "" });
  });

  it("reject a name in place of an address on a chain without the name registry, and suggest name:show", async () => {
    const session = await openSession(hre, { deployment: `${fixture.file}.other`, quiet: true });
    expect(await errorMessageOf(session.account("to", "ada"))).to.contain("name:show prints on the home chain");
    expect(await session.account("to", ada)).to.equal(ada);
  });

  it("reject an unregistered name, a bare number, and a name whose owner changes before the user confirms", async () => {
    await buyName(fixture.deployment, "12345", ada);
    const session = await openSession(hre, { deployment: fixture.file, quiet: true });
    expect(await errorMessageOf(session.account("to", "nobody"))).to.contain("the name is not registered");
    expect(await errorMessageOf(session.account("to", "12345"))).to.contain("not an address");
    expect(await session.account("to", "@12345")).to.equal(ada);
    await session.confirm("Pay");
    await fixture.deployment.names!.connect(await ethers.getSigner(ada)).transferFrom(ada, bob, nodeOf("12345.cos"));
    expect(await errorMessageOf(session.confirm("Pay"))).to.contain(`to ${bob}`);
  });
});
