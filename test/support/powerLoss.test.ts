import { expect } from "chai";
import { join } from "node:path";
import { syncFolder } from "../../sdk/store/fileSystem";
import { filesIn } from "./backups";
import {
  expectToSurvivePowerLoss,
  expectToSurvivePowerLossAfterCrash,
  type PowerLossScenario,
  type SimulatedDisk,
} from "./powerLoss";

/** Returns each content that the file `name` can have after a power loss at any point of `run`. */
async function contentsOf(name: string, run: (disk: SimulatedDisk<void>) => Promise<void>) {
  const contents = new Set<string | undefined>();
  const recover = async (root: string): Promise<void> => void contents.add(filesIn(root)[name]);
  await expectToSurvivePowerLoss({ initial: undefined, run, recover });
  return [...contents];
}

/** A scenario in which `write` must durably create the empty file `folder/file`. */
const creation = (write: (disk: SimulatedDisk<boolean>) => Promise<void>): PowerLossScenario<boolean> => ({
  initial: false,
  run: (disk) => disk.change(true, () => write(disk)),
  recover: async (root) => "folder/file" in filesIn(root),
});

async function createFile(disk: SimulatedDisk<boolean>, flushedFolders: readonly string[]): Promise<void> {
  await disk.mkdir(join(disk.root, "folder"), { recursive: true });
  await disk.writeFile(join(disk.root, "folder/file"), "", { flush: true });
  for (const folder of flushedFolders) await syncFolder(disk, join(disk.root, folder));
}

const passes = (check: Promise<void>): Promise<boolean> =>
  check.then(
    () => true,
    () => false,
  );

describe("Power loss simulator (test helper)", () => {
  it("can keep a rename but lose or corrupt the content if the file was not flushed", async () => {
    const contents = await contentsOf("new", async (disk) => {
      await disk.writeFile(join(disk.root, "old"), "abcd");
      await disk.rename(join(disk.root, "old"), join(disk.root, "new"));
    });
    expect(contents).to.have.members([undefined, "", "ab", "ab\0\0", "\0\0cd", "abcd"]);
  });

  it("keeps the whole content under the new name if the file was flushed before the rename", async () => {
    const contents = await contentsOf("new", async (disk) => {
      await disk.writeFile(join(disk.root, "old"), "abcd", { flush: true });
      await disk.rename(join(disk.root, "old"), join(disk.root, "new"));
    });
    expect(contents).to.have.members([undefined, "abcd"]);
  });

  it("can lose a file in a newly created folder unless both that folder and its parent were flushed", async () => {
    const survives = (...folders: string[]) =>
      passes(expectToSurvivePowerLoss(creation((disk) => createFile(disk, folders))));
    expect(await survives("folder")).to.equal(false);
    expect(await survives(".")).to.equal(false);
    expect(await survives("folder", ".")).to.equal(true);
  });

  it("can lose a file written by a killed process, unless the next process flushes it", async () => {
    const scenario = creation((disk) => createFile(disk, ["folder", "."]));
    expect(await passes(expectToSurvivePowerLossAfterCrash(scenario, async (disk) => disk.acknowledge(true)))).to.equal(
      false,
    );
    expect(await passes(expectToSurvivePowerLossAfterCrash(scenario, scenario.run))).to.equal(true);
  });
});
