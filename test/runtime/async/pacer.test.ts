import { expect } from "chai";
import { pacer } from "../../../runtime/async/pacer";

describe("pacer: spacing out actions to a fixed rate", () => {
  it("returns no delay up to the burst size, one more interval for each further action, and no delay again after a pause", () => {
    let now = 0;
    const delayMs = pacer({ intervalMs: 20, burst: 3 }, { monotonic: () => now });
    expect(Array.from({ length: 5 }, delayMs)).to.deep.equal([0, 0, 0, 20, 40]);
    now = 10_000;
    expect(Array.from({ length: 4 }, delayMs)).to.deep.equal([0, 0, 0, 20]);
  });
});
