import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { SHIPPED_FILES, copyShipped, documentationPages } from "../../tools/release/shippedFiles";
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

describe("documentationPages", () => {
  it("lists exactly the Markdown pages in docs that Git tracks", () => {
    const tracked = execFileSync("git", ["ls-files", "docs/*.md"], { encoding: "utf8" });
    expect(documentationPages(".")).to.have.members(tracked.trim().split("\n"));
  });

  it("leaves out somebody's own notes", () => {
    const root = temporaryFolder("sources-");
    mkdirSync(join(root, "docs"));
    writeFileSync(join(root, "docs/README.md"), "[A guide](guide.md#start)");
    writeFileSync(join(root, "docs/guide.md"), "[Back](README.md)");
    writeFileSync(join(root, "docs/notes.md"), "secret");
    expect(documentationPages(root)).to.deep.equal(["docs/README.md", "docs/guide.md"]);
  });
});
