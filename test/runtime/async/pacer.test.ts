import { expect } from "chai";
import { pacer } from "../../../runtime/async/pacer";

describe("pacer", () => {
  it("delays nothing within a burst, spaces further actions, and allows one new burst after a pause", () => {
    let now = 0;
    const delayMs = pacer({ intervalMs: 20, burst: 3 }, { monotonic: () => now });
    expect(Array.from({ length: 5 }, delayMs)).to.deep.equal([0, 0, 0, 20, 40]);
    now = 10_000;
    expect(Array.from({ length: 4 }, delayMs)).to.deep.equal([0, 0, 0, 20]);
  });
});
