import { existsSync } from "node:fs";
import { expect } from "chai";
import { productionSources } from "../../tools/contractSources";
import { EQUIVALENT } from "../../tools/mutation/equivalent";
import { SOURCES, load } from "../../tools/mutation/record";
import { TARGETS } from "../../tools/mutation/targets";

describe("Mutation testing configuration", () => {
  it("refers only to test files that exist", () => {
    expect(TARGETS.flatMap(({ tests }) => tests).filter((file) => !existsSync(file))).to.deep.equal([]);
  });

  it("has a target for every core source that has a mutant", () => {
    const core = productionSources(".").filter((source) => !source.startsWith("apps/"));
    const mutable = core.filter((source) => load(source).mutants.length > 0);
    expect(mutable).not.to.deep.equal([]);
    expect(mutable.filter((source) => !SOURCES.includes(source))).to.deep.equal([]);
  });

  it("has no hand-written mutant, and no mutant excused as equivalent, that no longer matches the contract sources", () => {
    expect(SOURCES).to.include.members(Object.keys(EQUIVALENT));
    for (const source of SOURCES) {
      const changes = load(source).mutants.map(({ before, after }) => `${before} → ${after}`);
      const explained = (EQUIVALENT[source] ?? []).map(([before, after]) => `${before} → ${after}`);
      expect(
        explained.filter((change) => !changes.includes(change)),
        source,
      ).to.deep.equal([]);
    }
  });
});
