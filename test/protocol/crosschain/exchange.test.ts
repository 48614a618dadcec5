import { expect } from "chai";
import { gasSteps } from "../../../protocol/crosschain/exchange";

describe("gasSteps", () => {
  it("doubles the gas, and ends with the lane's limit", () => {
    expect(gasSteps(250_000n, 1_200_000n)).to.deep.equal([250_000n, 500_000n, 1_000_000n, 1_200_000n]);
    expect(gasSteps(250_000n, 500_000n)).to.deep.equal([250_000n, 500_000n]);
    expect(gasSteps(250_000n, 200_000n)).to.deep.equal([250_000n]);
  });
});
