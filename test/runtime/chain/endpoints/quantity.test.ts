import { expect } from "chai";
import { RelayerError } from "../../../../runtime/errors";
import { bytes } from "../../../../runtime/chain/endpoints/quantity";

describe("bytes of an endpoint's answer", () => {
  it("are read from a block that a stranger has filled with ten megabytes", () => {
    const input = `0x${"0A".repeat(10_000_000)}`;
    expect(bytes(input, "input") === input.toLowerCase()).to.equal(true);
  });

  it("are refused with a wrong length, or where they are not hex", () => {
    for (const value of ["0x0", "0x0g", "00", 0, null]) expect(() => bytes(value, "input")).to.throw(RelayerError);
    expect(() => bytes("0x00", "hash", 2)).to.throw(RelayerError);
    expect(bytes("0x0000", "hash", 2)).to.equal("0x0000");
  });
});
