import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { SHIPPED_FILES, copyShipped } from "../../tools/release/shippedFiles";
import { temporaryFolder } from "../support/temporaryFolder";

const entriesOf = (folder: string): string[] => readdirSync(folder, { recursive: true, encoding: "utf8" });

describe("copyShipped (source files in releases)", () => {
  for (const [folder, files] of Object.entries(SHIPPED_FILES)) {
    it(`lists exactly the files of ${folder} that Git tracks`, () => {
      const tracked = execFileSync("git", ["ls-files"], { cwd: folder, encoding: "utf8" });
      expect(files).to.have.members(tracked.trim().split("\n"));
    });
  }

  it("leaves out an operator's own files, in sources that have no Git repository", () => {
    const root = temporaryFolder("sources-");
    cpSync("ops", join(root, "ops"), { recursive: true });
    writeFileSync(join(root, "ops/alertmanager/alertmanager.yml"), "secret");
    const release = temporaryFolder("release-");
    copyShipped(root, "ops", release);
    expect(entriesOf(join(release, "alertmanager"))).to.deep.equal(["alertmanager.example.yml"]);
  });

  it("copies a single file into a new folder, and throws for a folder that has no list", () => {
    const release = temporaryFolder("release-");
    copyShipped(".", "LICENSE", join(release, "legal/LICENSE"));
    expect(entriesOf(join(release, "legal"))).to.deep.equal(["LICENSE"]);
    expect(() => copyShipped(".", "deploy", join(release, "deploy"))).to.throw();
  });
});
