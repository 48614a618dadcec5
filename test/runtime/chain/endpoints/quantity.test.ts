import { expect } from "chai";
import { RelayerError } from "../../../../runtime/errors";
import { bytes } from "../../../../runtime/chain/endpoints/quantity";

describe("bytes: parsing hex data in an RPC response", () => {
  it("parses ten megabytes of transaction input", () => {
    const input = `0x${"0A".repeat(10_000_000)}`;
    expect(bytes(input, "input") === input.toLowerCase()).to.equal(true);
  });

  it("throws for a value that is not hex or has the wrong length", () => {
    for (const value of ["0x0", "0x0g", "00", 0, null]) expect(() => bytes(value, "input")).to.throw(RelayerError);
    expect(() => bytes("0x00", "hash", 2)).to.throw(RelayerError);
    expect(bytes("0x0000", "hash", 2)).to.equal("0x0000");
  });
});
