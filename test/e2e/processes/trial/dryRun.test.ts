import { readdirSync } from "node:fs";
import { expect } from "chai";
import { TrialUser } from "../../../support/processes/trial";

describe("A trial's deployment with --dry-run", () => {
  let user: TrialUser;
  before(async () => {
    user = await TrialUser.start();
  });
  after(() => user.stop());

  it("lists the steps and their cost without a key or funds, and creates no file", async () => {
    const output = await user.run("npx hardhat deploy --network trial --dry-run");
    expect(output).to.contain("create Gateway").and.contain("hand over");
    expect(output).to.match(/Total .* about \d+ gas, 0\.0\d+ tBNB/);
    expect(user.sent.size).to.equal(0);
    expect(readdirSync(user.paths.root)).to.deep.equal([]);
  });
});
