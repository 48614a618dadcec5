import { expect } from "chai";
import { gasSteps } from "../../../protocol/crosschain/bridgeTransfer";

describe("gasSteps (gas limits to try for a bridge transfer)", () => {
  it("returns gas limits that double at each step, capped at the lane's max gas limit", () => {
    expect(gasSteps(250_000n, 1_200_000n)).to.deep.equal([250_000n, 500_000n, 1_000_000n, 1_200_000n]);
    expect(gasSteps(250_000n, 500_000n)).to.deep.equal([250_000n, 500_000n]);
    expect(gasSteps(250_000n, 200_000n)).to.deep.equal([250_000n]);
  });
});
