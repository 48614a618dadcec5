import { expect } from "chai";
import { workerCount } from "../../tools/testWorkers";

const GB = 2 ** 30;

describe("workerCount", () => {
  it("returns one more than the number of cores if the memory is sufficient", () => {
    expect(workerCount(2, 24 * GB)).to.equal(3);
    expect(workerCount(16, 64 * GB)).to.equal(17);
  });

  it("returns only as many workers as fit into the memory", () => {
    expect(workerCount(16, 16 * GB)).to.equal(5);
  });

  it("returns two on a small machine, because Mocha needs two to use workers", () => {
    expect(workerCount(1, 2 * GB)).to.equal(2);
  });
});
