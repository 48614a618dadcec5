import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { FileLock } from "../../../runtime/files/fileLock";
import { lockOf, publishCopy } from "../../../tools/package/publishCopy";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("The copy of a build that npm packs", () => {
  let built: string;
  let folder: string;

  function fill(path: string, files: Readonly<Record<string, string>>): void {
    mkdirSync(path);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
  }

  beforeEach(() => {
    const home = temporaryFolder("publish-");
    built = join(home, "built");
    folder = join(home, "package");
    fill(built, { "new.js": "", ".build.json": "" });
  });

  it("replaces an outdated copy, and leaves out hidden files", async () => {
    fill(folder, { "old.js": "", "package.json": "old" });
    await publishCopy(built, folder, "new");
    expect(readdirSync(folder)).to.have.members(["new.js", "package.json"]);
    expect(readFileSync(join(folder, "package.json"), "utf8")).to.equal("new");
  });

  it("waits for another process that is making the same copy, and leaves its result alone", async () => {
    const other = FileLock.take(lockOf(folder), () => new Error("locked"));
    const publishing = publishCopy(built, folder, "new");
    try {
      expect(existsSync(folder)).to.equal(false);
      fill(folder, { "other.js": "", "package.json": "new" });
    } finally {
      other.release();
    }
    await publishing;
    expect(readdirSync(folder)).to.have.members(["other.js", "package.json"]);
  });
});
