import { expect } from "chai";
import { Linter } from "eslint";
import { hintsRule } from "../../tools/lint/hints";

const CONFIG: Linter.Config = {
  plugins: { project: { rules: { hints: hintsRule } } },
  rules: { "project/hints": "error" },
};

const reportsOf = (code: string): readonly unknown[] => new Linter().verify(code, CONFIG).map(({ ruleId }) => ruleId);

describe("hints lint rule", () => {
  it("reports a command, a document or a checkout in a string", () => {
    for (const code of [
      'say("Run npx hardhat deploy.")',
      "say(`Run npm run ${program}.`)",
      'say("Run npm start.")',
      'const guide = "docs/guides/operate/runbook.md#alerts"',
      'say("See .env.example.")',
      'say("It is missing from this checkout.")',
    ]) {
      expect(reportsOf(code), code).to.deep.equal(["project/hints"]);
    }
  });

  it("accepts a document's path in the description of a setting", () => {
    for (const code of [
      'port.describe("See " + "docs/README.md.")',
      'port.meta({ description: "See docs/README.md." })',
    ]) {
      expect(reportsOf(code), code).to.deep.equal([]);
    }
  });

  it("accepts comments, and text that comes from the functions for hints", () => {
    for (const code of [
      "// Run npm start, and see docs/README.md.",
      'say(`Run ${taskCommand("deploy")}.`)',
      'say(`See ${documentLink("docs/guides/operate/runbook.md")}.`)',
    ]) {
      expect(reportsOf(code), code).to.deep.equal([]);
    }
  });
});
