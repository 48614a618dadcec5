import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { MIN_COVERAGE, percent } from "../../tools/coverage/stats";
import { modulesOf } from "../../tools/coverage/plan";
import type { CoverageSnapshot } from "../../tools/coverage/snapshot";
import { UNREACHED } from "../../tools/coverage/unreached";

const read = (path: string): Promise<string> => readFile(path, "utf8");
const snapshot = async () => JSON.parse(await read("tools/snapshots/coverage.json")) as CoverageSnapshot;

describe("The Solidity coverage snapshot", () => {
  it("includes every module, and is above the required minimum", async () => {
    const measured = await snapshot();
    expect(Object.keys(measured.modules)).to.have.members(modulesOf("."));
    expect(percent(measured.total.lines)).to.be.at.least(MIN_COVERAGE.lines);
    expect(percent(measured.total.branches)).to.be.at.least(MIN_COVERAGE.branches);
  });

  it("gives a reason for each uncovered line and branch, and refers only to code that still exists", async () => {
    expect((await snapshot()).gaps).to.deep.equal(UNREACHED);
    for (const { source, function: name, text, reason } of UNREACHED) {
      const lines = (await read(join("contracts", source))).split("\n").map((line) => line.trim());
      expect(lines, source).to.include(text);
      const declared = name === "constructor" ? "constructor(" : `function ${name}(`;
      expect(
        lines.some((line) => line.startsWith(declared)),
        `${source}: ${name}`,
      ).to.equal(true);
      expect(reason).not.to.equal("");
    }
  });
});
