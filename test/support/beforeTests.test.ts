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

const STARTING_ANVIL = `
  const { startAnvil } = require(${JSON.stringify(join(__dirname, "../../devnet/nodes/nodes.ts"))});
  describe("a file", () => it("starts anvil", async () => (await startAnvil({ chainId: 1 })).stop()));
`;

/** Runs a test file as `npm test` does, and returns the report. */
function runInParallel(source: string): string {
  const file = join(temporaryFolder("failing-"), "failing.cjs");
  writeFileSync(file, source);
  const args = [
    require.resolve("mocha/bin/mocha.js"),
    "--parallel",
    "--jobs",
    "2",
    "--no-color",
    "--require",
    require.resolve("tsx/cjs"),
    "--require",
    join(__dirname, "beforeTests.ts"),
    file,
  ];
  return spawnSync(process.execPath, args, { encoding: "utf8", env: { ...process.env, FORBID_ANVIL: "" } }).stdout;
}

describe("Mocha setup for parallel test runs", () => {
  it("fails a test outside test/e2e that starts anvil", () => {
    expect(runInParallel(STARTING_ANVIL)).to.include("1 failing").and.include("FORBID_ANVIL");
  });

  it("reports failed tests and hooks whose errors contain a bigint, and keeps the file's other results", () => {
    const stdout = runInParallel(FAILING);
    expect(stdout).to.include("1 passing").and.include("2 failing");
    expect(stdout).to.include("1) fails").and.include('2) "before all" hook: prepares');
    expect(stdout).to.include("-Set(1) { 1n }").and.include("+Map(1) { 2 => 2n }");
  });
});
