import { expect } from "chai";
import { isSaturated } from "../../../tools/bench/processTree";

describe("Benchmarks: saturation", () => {
  it("counts a machine as saturated once more than 80% of its cores are busy", () => {
    expect(isSaturated(1.6, 2)).to.equal(false);
    expect(isSaturated(1.81, 2)).to.equal(true);
    expect(isSaturated(1.81, 4)).to.equal(false);
  });
});
