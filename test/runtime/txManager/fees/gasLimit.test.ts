import { expect } from "chai";
import { gasLimitFor } from "../../../../runtime/txManager/fees/gasLimit";

describe("gasLimitFor", () => {
  it("adds 25% to the gas estimate, up to the per-transaction cap of 16,777,216", () => {
    expect(gasLimitFor(1_000_000n)).to.equal(1_250_000n);
    expect(gasLimitFor(14_500_000n)).to.equal(16_777_216n);
    expect(gasLimitFor(16_777_216n)).to.equal(16_777_216n);
  });

  it("does not apply the per-transaction cap if the estimate already exceeds it", () => {
    expect(gasLimitFor(20_000_000n)).to.equal(25_000_000n);
  });
});
