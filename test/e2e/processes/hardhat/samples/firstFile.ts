import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";

// Run by `testTask.test.ts`, before `secondFile.ts`.

const YEAR_SECONDS = 365 * 86_400;

describe("Fixture for testTask.test.ts: first file", () => {
  it("moves the chain's clock 50 years ahead", () => time.increase(50 * YEAR_SECONDS));
});

describe("Fixture for testTask.test.ts: second suite of the first file", () => {
  it("still sees the clock change that the file's first suite made", async () => {
    expect(await time.latest()).to.be.above(Date.now() / 1_000 + 49 * YEAR_SECONDS);
  });
});
