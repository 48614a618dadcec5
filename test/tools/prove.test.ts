import { readFileSync } from "node:fs";
import { expect } from "chai";
import { countStates } from "../../tools/prove/campaigns";
import { plantAll, plantingGaps, type Plant } from "../../tools/prove/plant";
import { PLANTS, plantsOf } from "../../tools/prove/plants/all";
import { run } from "../../tools/prove/programs";
import { literalsOf, readSuites, type Suite } from "../../tools/prove/suites";

const SOURCE = `contract Sample {
    function pay(uint256 amount) external {
        if (amount > limit) revert();
        paid += amount;
    }

    function limitOf() external view returns (uint256) {
        return limit;
    }
}
`;

const plant = (...bugs: readonly Omit<Plant, "breaks">[]): string | undefined =>
  plantAll(
    bugs.map((bug) => ({ breaks: [], ...bug })),
    () => SOURCE,
  ).get("contracts/Sample.sol");

describe("npm run prove (invariant and symbolic tests)", () => {
  const suites = readSuites(".");

  it("stops a subprocess that exceeds its time limit, and reports the timeout", () => {
    const { passed, text } = run(process.execPath, ["--eval", "setTimeout(() => {}, 30_000)"], { timeout: 10 });
    expect(passed).to.equal(false);
    expect(text).to.contain("exceeded its time limit");
  });

  it("has a deliberately injected bug for every property, to show that the check can fail", () => {
    expect(plantingGaps(suites, PLANTS)).to.deep.equal([]);
  });

  it("can apply every injected bug to the current contract sources", () => {
    for (const method of ["invariants", "symbolic"] as const) {
      expect(plantAll(plantsOf(suites, method), (file) => readFileSync(file, "utf8")).size).to.be.greaterThan(1);
    }
  });

  it("extracts the property names from the _check calls in the invariant tests' Solidity sources", () => {
    const source =
      '_check(a == f(b, c), "One");\n_check(\n  d,\n  "Two; or three"\n);\n_reach(e, concat("f", g));\nh(i, "j");';
    expect(literalsOf(source, "_check")).to.deep.equal(["One", "Two; or three"]);
    expect(literalsOf(source, "_reach")).to.deep.equal([]);
    const pools = suites.filter(({ properties }) => properties.some((text) => text.startsWith("STAKE-3")));
    expect(pools.map(({ name }) => name)).to.deep.equal(["COSStaking", "NodeStaking"]);
  });

  it("reports a property without an injected bug, and an injected bug for an unknown property", () => {
    const suite: Suite = { name: "A", method: "invariants", file: "", contract: "", properties: ["One"], states: [] };
    const bugFor = (property: string) => [{ breaks: [property], at: "", bug: "" }];
    expect(plantingGaps([suite], { A: bugFor("One") })).to.have.lengthOf(0);
    expect(plantingGaps([suite], {})).to.have.lengthOf(1);
    expect(plantingGaps([suite], { A: bugFor("Two") })).to.have.lengthOf(2);
    expect(plantingGaps([suite], { B: bugFor("One") })).to.have.lengthOf(1);
  });

  it("guards each injected bug with its own switch, and keeps the original code for when the switch is off", () => {
    const source = plant(
      { at: "Sample.sol:pay", code: "paid += amount;", bug: "" },
      { at: "Sample.sol:pay", code: "limit", bug: "limit + 1" },
      { at: "Sample.sol:limitOf", bug: "return 0;" },
    );
    expect(source).to.include("{ if (planted(1)) {  } else { paid += amount; } }");
    expect(source).to.include("if (amount > (planted(2) ? (limit + 1) : (limit))) revert();");
    expect(source).to.include("(uint256) {{ if (planted(3)) { return 0; } else {  } }\n        return limit;");
  });

  it("rejects an injected bug whose target code is missing, ambiguous or overlaps another bug", () => {
    const at = "Sample.sol:pay";
    expect(() => plant({ at, code: "return limit;", bug: "" })).to.throw("no longer applies");
    expect(() => plant({ at: "Sample.sol:gone", bug: "" })).to.throw("no longer applies");
    expect(() => plant({ at, code: "amount", bug: "0" })).to.throw("no longer applies");
    expect(() => plant({ at, code: "amount > limit", bug: "false" }, { at, code: "limit", bug: "0" })).to.throw(
      "overlap",
    );
  });

  it("counts how often fuzzing reached each state that it must cover, and reports zero for one that is missing from the log", () => {
    expect(countStates("1 often\n0 never\n1 often\n0 often\n", ["often", "unseen"])).to.deep.equal([
      ["unseen", 0],
      ["never", 0],
      ["often", 2],
    ]);
  });
});
