import { expect } from "chai";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { testFilesIn } from "../../tools/testFiles";
import { temporaryFolder } from "../support/temporaryFolder";

describe("testFilesIn (test discovery)", () => {
  const root = temporaryFolder("tiers-");
  const at = (...paths: readonly string[]): string[] => paths.map((path) => join(root, path));

  before(() => {
    for (const file of at("new/deep/a.test.ts", "token/a.test.ts", "token/model.ts", "e2e/models/a.test.ts")) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, "");
    }
  });

  it("finds test files in nested folders, skips helpers, and includes e2e tests only if that folder is requested", () => {
    expect(testFilesIn([root])).to.deep.equal(at("new/deep/a.test.ts", "token/a.test.ts"));
    expect(testFilesIn(at("e2e"))).to.deep.equal(at("e2e/models/a.test.ts"));
  });

  it("returns a file that is given explicitly, and throws for a path that does not exist", () => {
    expect(testFilesIn(at("e2e/models/a.test.ts"))).to.deep.equal(at("e2e/models/a.test.ts"));
    expect(() => testFilesIn(at("tokens"))).to.throw(Error);
  });
});
