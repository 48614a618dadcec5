import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { openCurrency, symbolOf } from "../../tasks/currency";
import { openSession } from "../../tasks/session";
import { TaskError } from "../../tasks/taskError";
import { recordingSay } from "./support";

describe("Hardhat tasks: untrusted text from the chain", () => {
  it("reads a token symbol that is returned as bytes32", async () => {
    const token = await ethers.deployContract("WordSymbolERC20Mock");
    const { parse, show } = await openCurrency(await openSession(hre, {}), await token.getAddress());
    expect(show(parse("amount", "1.5"))).to.equal("1.5 OLD");
  });

  it("replaces terminal control characters in output lines and error messages", async () => {
    const session = await openSession(hre, {});
    const text = "a\r\x1b[1A\nb";
    const { lines } = await recordingSay(async () => [session.say(text)]);
    expect([...lines, new TaskError(text).message]).to.deep.equal(["a??[1A\nb", "a??[1A\nb"]);
  });

  it("replaces control characters in a token symbol, and truncates it to 32 characters", async () => {
    expect(await symbolOf({ symbol: async () => "A\x1b[2K\rB\n\u202e币" })).to.equal("A??2K?B??币");
    expect(await symbolOf({ symbol: async () => "A".repeat(999) })).to.have.length(32);
  });
});
