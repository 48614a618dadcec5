import { expect } from "chai";
import { MAX_TRANSACTION_GAS } from "../../protocol/chains";
import { withGasMargin } from "../../protocol/gasMargin";

describe("withGasMargin", () => {
  it("stops at the chain's maximum, and never returns less than the estimate", () => {
    expect(withGasMargin(MAX_TRANSACTION_GAS - 1n)).to.equal(MAX_TRANSACTION_GAS);
    expect(withGasMargin(MAX_TRANSACTION_GAS / 2n, 16)).to.equal(MAX_TRANSACTION_GAS);
    expect(withGasMargin(MAX_TRANSACTION_GAS + 1n)).to.equal(MAX_TRANSACTION_GAS + 1n);
  });
});
