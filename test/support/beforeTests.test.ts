import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./temporaryFolder";

const FAILING = `
  const values = () => ({ actual: new Set([1n]), expected: new Map([[2, 2n]]), receipt: { gasUsed: 3n } });
  const failure = () => Object.assign(new Error("no luck"), values());
  describe("a file", () => {
    it("passes", () => {});
    it("fails", () => Promise.reject(failure()));
    describe("a part", () => {
      before("prepares", () => Promise.reject(failure()));
      it("is not reached", () => {});
    });
  });
`;

describe("a parallel test run", () => {
  it("names the tests and hooks whose errors hold a bigint, and keeps the other results of their file", () => {
    const folder = temporaryFolder("failing-");
    writeFileSync(join(folder, "failing.cjs"), FAILING);
    const { stdout } = spawnSync(
      process.execPath,
      [
        ...[require.resolve("mocha/bin/mocha.js"), "--parallel", "--jobs", "2", "--no-color"],
        ...["--require", require.resolve("tsx/cjs"), "--require", join(__dirname, "beforeTests.ts")],
        join(folder, "failing.cjs"),
      ],
      { encoding: "utf8" },
    );
    expect(stdout).to.include("1 passing").and.include("2 failing");
    expect(stdout).to.include("1) fails").and.include('2) "before all" hook: prepares');
    expect(stdout).to.include("-Set(1) { 1n }").and.include("+Map(1) { 2 => 2n }");
  });
});
