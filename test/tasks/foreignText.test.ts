import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { openCurrency, symbolOf } from "../../tasks/currency";
import { openSession } from "../../tasks/session";
import { TaskError } from "../../tasks/taskError";
import { recordingSay } from "./support";

describe("a stranger's text in a task", () => {
  it("is read as a currency's symbol also where it is a word of 32 bytes", async () => {
    const token = await ethers.deployContract("WordSymbolERC20Mock");
    const { parse, show } = await openCurrency(await openSession(hre, {}), await token.getAddress());
    expect(show(parse("amount", "1.5"))).to.equal("1.5 OLD");
  });

  it("cannot move the terminal's cursor, in a line or in an error", async () => {
    const session = await openSession(hre, {});
    const text = "a\r\x1b[1A\nb";
    const { lines } = await recordingSay(async () => [session.say(text)]);
    expect([...lines, new TaskError(text).message]).to.deep.equal(["a??[1A\nb", "a??[1A\nb"]);
  });

  it("forges no line as a token's symbol", async () => {
    expect(await symbolOf({ symbol: async () => "A\x1b[2K\rB\n\u202e币" })).to.equal("A??2K?B??币");
    expect(await symbolOf({ symbol: async () => "A".repeat(999) })).to.have.length(32);
  });
});
