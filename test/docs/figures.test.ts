import { readFileSync } from "node:fs";
import { expect } from "chai";
import { figurePages } from "../../tools/snapshots/figures";

describe("The figures in the documentation", () => {
  it("match the rollup's batch rate limits, the recorded benchmarks and the recorded test results", () => {
    for (const [page, text] of figurePages()) {
      expect(text).to.contain("<!-- generated: ");
      expect(readFileSync(page, "utf8"), "run npm run snapshot -- capacity").to.equal(text);
    }
  });
});
