import { expect } from "chai";
import type { Cost, Row } from "../../tools/breadth/row";
import { coverageProblems, problemsOf } from "../../tools/breadth/verdict";

const USUAL = { requests: 100, cpuMs: 1_000, peakMegabytes: 100 };

const countOf = (row: Omit<Row, "name">, large: Partial<Cost>): number =>
  problemsOf({ ...row, name: "row", fixture: "fixture", outcomes: [USUAL, { ...USUAL, ...large }] }).length;

describe("The verdict of the breadth benchmark", () => {
  it("allows a flat row to double and a linear one to grow twelvefold, in each figure", () => {
    for (const [key, usual] of Object.entries(USUAL)) {
      const flat = [2 * usual, 2 * usual + 1].map((value) => countOf({ growth: "flat" }, { [key]: value }));
      const linear = [12 * usual, 12 * usual + 1].map((value) => countOf({ growth: "linear" }, { [key]: value }));
      expect([...flat, ...linear], key).to.deep.equal([0, 1, 0, 1]);
    }
  });

  it("rejects a row that fails, exceeds its budget or has not measured it", () => {
    const failed = { name: "row", fixture: "fixture", outcomes: [USUAL, { error: "no" }] };
    expect(problemsOf({ ...failed, growth: "linear" })).to.have.length(1);
    expect(countOf({ growth: "flat", budget: { requests: 99, cpuMs: 1_000, ratio: 3 } }, {})).to.equal(2);
  });

  it("reports an entry without a row or an exemption, and an exemption that is not needed", () => {
    const exemptions = [{ reason: "", entries: ["exempt", "measured", "gone"] }];
    const problems = coverageProblems(["measured", "exempt", "new"], [{ covers: ["measured"] }], exemptions);
    expect(problems.map((problem) => problem.split(" ")[0])).to.have.members(["new", "measured", "gone"]);
  });
});
