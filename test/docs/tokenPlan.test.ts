import { readFileSync } from "node:fs";
import { expect } from "chai";
import { tokenPlanPage } from "../../tools/snapshots/tokenPlan";

describe("The token plan in docs/concepts/economics.md", () => {
  it("matches deploy/networks/bsc.yaml", () => {
    const page = readFileSync("docs/concepts/economics.md", "utf8");
    expect(page).to.contain("<!-- generated: plan -->").and.contain("<!-- generated: exposure -->");
    expect(page, "run npm run snapshot -- token-plan").to.equal(tokenPlanPage());
  });
});
