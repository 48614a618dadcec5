import { expect } from "chai";
import { InvalidArgumentError } from "commander";
import { ZeroAddress } from "ethers";
import { parseNumberFlag, parseRecipient, parseSpendLimit, parseUrl } from "../../../sdk/command/flags";

const ADDRESS = "0x23618e81E3f5cdF7f54C3d65f7FBc0aBf5B21E8f";

describe("Flags of the studio's commands", () => {
  it("accept pasted values", () => {
    expect(parseRecipient(`\u200b${ADDRESS.toLowerCase()} `)).to.equal(ADDRESS);
    expect(parseSpendLimit("0,2 BNB")).to.equal("0.2");
    expect(parseNumberFlag("７ ")).to.equal(7);
    expect(parseUrl(" https://play.example\u200b")).to.equal("https://play.example");
  });

  it("reject an ambiguous or mistyped value with its cause", () => {
    expect(() => parseSpendLimit("1,000")).to.throw(InvalidArgumentError, "ambiguous");
    expect(() => parseRecipient(ADDRESS.replace(/f$/, "e"))).to.throw(InvalidArgumentError, "checksum");
    expect(() => parseRecipient(ZeroAddress)).to.throw(InvalidArgumentError);
    for (const text of ["1,2", "1e3", "1".repeat(10)]) {
      expect(() => parseNumberFlag(text)).to.throw(InvalidArgumentError);
    }
  });
});
