import { expect } from "chai";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { Problems } from "../../deploy/parameters/problems";
import { namedWallet } from "../support/namedWallet";

const { address, privateKey } = namedWallet("one");

describe("EnvironmentReader", () => {
  it("reads values as people type and paste them", () => {
    const read = new EnvironmentReader({
      FLAG: "False\r",
      NUMBER: "1,000,000",
      NUMBERS: "１：2 000",
      LIST: `\u200b${address.toLowerCase()}， ${address}`,
      SALT: "（1）\r",
    });
    expect(read.flag("FLAG", true)).to.equal(false);
    expect(read.integer("NUMBER", 0n)).to.equal(1_000_000n);
    expect(read.integers("NUMBERS", "one", "other")).to.deep.equal({ one: 1n, other: 2_000n });
    expect(read.addresses("LIST", "accounts")).to.deep.equal([address, address]);
    expect(read.optional("SALT")).to.equal("（1）");
  });

  it("reports the place and the cause of a malformed value, and never quotes it", () => {
    const problems = new Problems();
    const values = { NUMBER: "25.000", NUMBERS: "1:x", LIST: `${address},,${privateKey}`, FLAG: privateKey };
    const read = new EnvironmentReader(values, problems.unreadable);
    read.integer("NUMBER", 0n);
    read.integers("NUMBERS", "amount", "days");
    read.addresses("LIST", "accounts");
    read.flag("FLAG", false);
    const starts = ["NUMBER: ambiguous", "NUMBERS: days:", "LIST: entry 2:", "LIST: entry 3:", "FLAG:"];
    expect(problems.lines.map((line, at) => line.slice(0, starts[at]?.length))).to.deep.equal(starts);
    expect(problems.lines.join()).not.to.contain(privateKey.slice(2, 12));
  });
});
