import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";

// Run by `testTask.test.ts`, before `secondFile.ts`.

const YEAR_SECONDS = 365 * 86_400;

describe("The first file", () => {
  it("moves the chain's clock far ahead", () => time.increase(50 * YEAR_SECONDS));
});

describe("Another suite of the first file", () => {
  it("has the same chain", async () => {
    expect(await time.latest()).to.be.above(Date.now() / 1_000 + 49 * YEAR_SECONDS);
  });
});
