import { expect } from "chai";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { testFilesIn } from "../../tools/testFiles";
import { temporaryFolder } from "../support/temporaryFolder";

describe("the two tiers of tests", () => {
  const root = temporaryFolder("tiers-");
  const at = (...paths: readonly string[]): string[] => paths.map((path) => join(root, path));

  before(() => {
    for (const file of at("new/deep/a.test.ts", "token/a.test.ts", "token/model.ts", "e2e/models/a.test.ts")) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, "");
    }
  });

  it("have each test once, also that of a new folder, and no helper", () => {
    expect(testFilesIn([root])).to.deep.equal(at("new/deep/a.test.ts", "token/a.test.ts"));
    expect(testFilesIn(at("e2e"))).to.deep.equal(at("e2e/models/a.test.ts"));
  });

  it("run a file that is named, and refuse a path that does not exist", () => {
    expect(testFilesIn(at("e2e/models/a.test.ts"))).to.deep.equal(at("e2e/models/a.test.ts"));
    expect(() => testFilesIn(at("tokens"))).to.throw(Error);
  });
});
