import { expect } from "chai";
import { address } from "../../runtime/json";

describe("JSON schema for addresses", () => {
  it("requires the 0x prefix, and a valid checksum if the address is mixed-case", () => {
    const digits = "ab".repeat(20);
    const given = [`0x${digits}`, digits, "XE7338O073KYGTWWZN0F2WZ0R8PX5ZPPZS", `0xAb${digits.slice(2)}`];
    expect(given.map((each) => address.safeParse(each).success)).to.deep.equal([true, false, false, false]);
  });
});
