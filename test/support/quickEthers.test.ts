import { expect } from "chai";
import type { BytesLike } from "ethers";
import { ORIGINAL, QUICK } from "./quickEthers";

const VALUES = ["0x", "0x00fF", "0XAb", "0x1", "0xzz", "ab", "", "0x00\n\n", Uint8Array.of(1, 2, 3).subarray(1)];

describe("conversions of a test run", () => {
  const outcomes = ({ getBytes, getBytesCopy, hexlify, concat }: typeof ORIGINAL, value: BytesLike): unknown[] =>
    [getBytes, getBytesCopy, hexlify, () => concat([value, "0x01"])].map((convert) => {
      try {
        return convert(value);
      } catch (error) {
        return String(error);
      }
    });

  it("have the results and errors of ethers' own", () => {
    for (const value of VALUES) expect(outcomes(QUICK, value)).to.deep.equal(outcomes(ORIGINAL, value));
  });
});
