import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { openCurrency, symbolOf } from "../../tasks/currency";
import { openSession } from "../../tasks/session";
import { TaskError } from "../../tasks/taskError";
import { errorMessageOf, recordingSay } from "./support";
import { execFileSync } from "node:child_process";
import { Interface } from "ethers";
import { shellQuoted } from "../../runtime/shellWord";
import { nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { formatRevert } from "../../tasks/explain";
import { trackRun } from "../../tasks/taskRun";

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

  it("keeps a contract's revert string and a node's error on one line", () => {
    const forged = "no\n  mined in block 1\x1b[8m";
    const errors = new Interface([]);
    const revert = errors.parseError(errors.encodeErrorResult("Error", [forged]))!;
    expect(formatRevert(revert)).to.equal("reverted: no?  mined in block 1?[8m");
    expect(nodeErrorOf({ code: -32_000, message: forged }).message).to.equal("no?  mined in block 1?[8m");
  });

  it("replaces control characters in an unexpected error, which Hardhat would print as it is", async () => {
    const failing = trackRun(hre, { line: "fail", identity: "fail" }, () => Promise.reject(new Error("a\u009b2J")));
    expect(await errorMessageOf(failing)).to.equal("a?2J");
  });

  it("quotes a value in a command for pasting, so that a shell runs nothing in it", () => {
    const value = `"a'; echo pwned; '$(echo pwned)"`;
    expect(execFileSync("sh", ["-c", `printf %s ${shellQuoted(value)}`], { encoding: "utf8" })).to.equal(value);
  });

  it("replaces control characters in a token symbol, and truncates it to 32 characters", async () => {
    expect(await symbolOf({ symbol: async () => "A\x1b[2K\rB\n\u202e币" })).to.equal("A??2K?B??币");
    expect(await symbolOf({ symbol: async () => "A".repeat(999) })).to.have.length(32);
  });
});
