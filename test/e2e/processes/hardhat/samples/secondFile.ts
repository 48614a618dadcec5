import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";

// Run by `testTask.test.ts`, after `firstFile.ts`.

describe("Fixture for testTask.test.ts: second file", () => {
  let start: Date;
  before(async () => {
    start = new Date(1_000 * (await time.latest()));
  });

  it("starts on a fresh chain whose clock is reset to a Friday at 01:10 UTC before the file's hooks run", () => {
    expect(start.getUTCFullYear()).to.be.at.most(new Date().getUTCFullYear() + 1);
    expect(start.toUTCString()).to.match(/^Fri, .* 01:10:00/);
  });
});
