import { expect } from "chai";
import { stagesOf } from "./testStages";

describe("the stages of npm test", () => {
  it("have each test once, also that of a new folder, and neither helpers nor the tests of the pages", () => {
    const files = [
      "new/a.test.ts",
      "token/a.test.ts",
      "token/model.ts",
      "browser/a.test.ts",
      "rollup\\vault\\a.test.ts",
    ];
    expect(stagesOf(files)).to.deep.equal({
      contracts: ["rollup/vault/a.test.ts", "token/a.test.ts"],
      others: ["new/a.test.ts"],
    });
  });

  it("run no relayer at a low priority, and begin with the longest tests", () => {
    const files = ["docs/a.test.ts", "rollup/adversary/a.test.ts", "rollup/endToEnd/killedSequencer.test.ts"];
    expect(stagesOf(files)).to.deep.equal({ contracts: [], others: [files[2], files[0], files[1]] });
  });
});
