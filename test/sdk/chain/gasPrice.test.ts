import { expect } from "chai";
import { InputError } from "../../../protocol/input/inputError";
import { parseGasPrice } from "../../../sdk/chain/gasPrice";

describe("parseGasPrice", () => {
  it("converts gwei to wei, up to the ceiling", () => {
    expect(["0.1\r", "0,1", "0.1 Gwei"].map(parseGasPrice)).to.deep.equal([10n ** 8n, 10n ** 8n, 10n ** 8n]);
    expect(parseGasPrice("1000")).to.equal(10n ** 12n);
  });

  it("rejects a price above the ceiling, such as one in wei", () => {
    for (const text of ["1000.000000001", "50000000"]) {
      expect(() => parseGasPrice(text))
        .to.throw(InputError)
        .with.property("code", "TOO_LARGE");
    }
  });
});
