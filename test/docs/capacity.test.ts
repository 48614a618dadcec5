import { readFileSync } from "node:fs";
import { expect } from "chai";
import { capacityPages } from "../../tools/snapshots/capacity";

describe("The capacity figures in the documentation", () => {
  it("match the rollup's batch rate limits and the recorded benchmarks", () => {
    for (const [page, text] of capacityPages()) {
      expect(text).to.contain("<!-- generated: ");
      expect(readFileSync(page, "utf8"), "run npm run snapshot -- capacity").to.equal(text);
    }
  });
});
