import { expect } from "chai";
import { percentsOf } from "../../../protocol/game/live";
import { Lock } from "../../../sdk/live/lock";

describe("Lock", () => {
  it("throws instead of issuing a second verdict [LIVE-2]", () => {
    const lock = new Lock(2);
    lock.verdict([10_000n, 0n]);
    expect(() => lock.verdict([0n, 10_000n])).to.throw(RangeError);
  });

  it("rounds shares down to whole percents, and gives the remainder to the first of the largest", () => {
    expect(percentsOf([3_333n, 3_333n, 3_334n])).to.deep.equal([33, 33, 34]);
    expect(percentsOf([50n, 4_950n, 4_950n, 50n])).to.deep.equal([0, 51, 49, 0]);
    expect(percentsOf([0n, 10_000n])).to.deep.equal([0, 100]);
  });
});
