import { mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { writeArchive } from "../../tools/release/archive";
import { temporaryFolder } from "../support/temporaryFolder";

async function archiveOf(text: string, mode: number, modifiedAt: number): Promise<Buffer> {
  const parent = temporaryFolder("archive-");
  mkdirSync(join(parent, "app/bin"), { recursive: true, mode: mode | 0o100 });
  writeFileSync(join(parent, "app/bin/main.js"), text, { mode });
  utimesSync(join(parent, "app/bin/main.js"), modifiedAt, modifiedAt);
  await writeArchive(join(parent, "app"), join(parent, "app.tar.gz"));
  return readFileSync(join(parent, "app.tar.gz"));
}

describe("writeArchive (reproducible release archives)", () => {
  it("produces bytes that depend on the files' contents, but not on their permissions or modification times", async () => {
    const archive = await archiveOf("one", 0o644, 1_000);
    expect(await archiveOf("one", 0o600, 2_000)).to.deep.equal(archive);
    expect(await archiveOf("two", 0o644, 1_000)).to.not.deep.equal(archive);
  });
});
