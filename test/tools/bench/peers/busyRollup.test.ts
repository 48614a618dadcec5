import { expect } from "chai";
import { certificationDelays } from "../../../../tools/bench/peers/busyRollup";

describe("the peers benchmark's time to certify", () => {
  it("ends at the first certificate of the batch or of a later one, and leaves out a batch without one", () => {
    const posted = [10, 20, 30, 40].map((block, index) => ({ batch: BigInt(index + 1), block }));
    const certified = [
      { batch: 1n, block: 15 },
      { batch: 3n, block: 36 },
    ];
    expect(certificationDelays(posted, certified)).to.deep.equal([5, 16, 6]);
  });
});
