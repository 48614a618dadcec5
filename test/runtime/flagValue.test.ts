import { expect } from "chai";
import { InvalidArgumentError } from "commander";
import { anyPortFlag, portFlag } from "../../runtime/flagValue";

describe("A port on the command line", () => {
  it("may have invisible characters and full-width digits", () => {
    expect(["7400", " 7400\u200b", "７４００"].map(portFlag)).to.deep.equal([7_400, 7_400, 7_400]);
  });

  it("is rejected if it is out of range or not decimal, and may be 0 only if any free port will do", () => {
    for (const text of ["0", "65536", "0x50", "1e3", "7,400", ""]) {
      expect(() => portFlag(text), text).to.throw(InvalidArgumentError);
    }
    expect(anyPortFlag("0")).to.equal(0);
  });
});
