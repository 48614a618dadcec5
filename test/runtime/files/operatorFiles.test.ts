import { chmodSync, lstatSync, readFileSync, readdirSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { enrol } from "../../../relayer/app/init/enrol";
import { initKey } from "../../../relayer/app/init/initKey";
import { writeKeystore } from "../../../runtime/config/keystore";
import { createPrivateFile, rewriteFile } from "../../../runtime/files/operatorFiles";
import { nodeFileSystem, type FileSystem } from "../../../sdk/store/fileSystem";
import { codeOf, errorOf } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const ADDRESS = `0x${"11".repeat(20)}`;
const SETTINGS = "# A note.\nSEQUENCER:\n";

/** Runs an action on a disk that can still create and truncate files, but has no room for their content. */
async function onFullDisk<Result>(action: () => Promise<Result>): Promise<Result> {
  const original = nodeFileSystem.writeFile;
  const failing: FileSystem["writeFile"] = async (path, _content, options) => {
    await writeFile(path, "", options);
    throw Object.assign(new Error("ENOSPC: no space left on device"), { code: "ENOSPC", syscall: "write" });
  };
  nodeFileSystem.writeFile = failing;
  try {
    return await action();
  } finally {
    nodeFileSystem.writeFile = original;
  }
}

describe("An operator's keys and settings", () => {
  let folder: string;
  let path: string;
  beforeEach(() => {
    folder = temporaryFolder("operator-");
    path = join(folder, "file");
  });

  it("keeps the old settings if the disk is full", async () => {
    writeFileSync(path, SETTINGS);
    expect(await codeOf(onFullDisk(() => enrol(path, "SEQUENCER", ADDRESS)))).to.equal("FILE_UNUSABLE");
    expect(readFileSync(path, "utf8")).to.equal(SETTINGS);
    expect(readdirSync(folder)).to.deep.equal(["file"]);
  });

  it("leaves no empty keystore if the disk is full, so that the next run succeeds", async () => {
    const write = (): Promise<string> => writeKeystore(path, id("key"), "password", { light: true });
    expect(await codeOf(onFullDisk(write))).to.equal("KEYSTORE_INVALID");
    expect(readdirSync(folder)).to.deep.equal([]);
    await write();
  });

  it("leaves no empty password file if the disk is full", async () => {
    await errorOf(
      onFullDisk(() => initKey(folder, "keeper")),
      Error,
    );
    expect(readdirSync(join(folder, "keys"))).not.to.include("keeper.password");
  });

  it("lets only one of two runs create a file", async () => {
    const texts = ["one", "two"];
    const created = await Promise.all(texts.map((text) => createPrivateFile(path, text)));
    expect(texts.filter((_text, at) => created[at])).to.deep.equal([readFileSync(path, "utf8")]);
  });

  it("keeps the permissions of a rewritten file, and a link to it", async () => {
    const link = join(folder, "link");
    writeFileSync(path, "old");
    chmodSync(path, 0o640);
    symlinkSync(path, link);
    await rewriteFile(link, "new");
    expect(readFileSync(path, "utf8")).to.equal("new");
    expect(statSync(path).mode & 0o777).to.equal(0o640);
    expect(lstatSync(link).isSymbolicLink()).to.equal(true);
  });
});
