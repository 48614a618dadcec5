import { expect } from "chai";
import { backoffMs } from "../../sdk/backoff";

describe("backoffMs", () => {
  const backoff = { firstMs: 1_000, maxMs: 5_000 };

  it("doubles an exact pause up to its maximum, for any number of retries", () => {
    const pauses = [0, 1, 2, 3, 5_000].map((retries) => backoffMs(retries, { ...backoff, isExact: true }));
    expect(pauses).to.deep.equal([1_000, 2_000, 4_000, 5_000, 5_000]);
  });

  it("spreads the pauses of many clients over the last quarter, also at the maximum", () => {
    const pauses = Array.from({ length: 1_000 }, () => backoffMs(10, backoff));
    expect(Math.min(...pauses)).to.be.within(3_750, 4_000);
    expect(Math.max(...pauses)).to.be.within(4_750, 5_000);
  });
});
