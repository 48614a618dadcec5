import { readFile, readdir, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { FileStore } from "../../../sdk/store/fileStore";
import { nodeFileSystem } from "../../../sdk/store/fileSystem";
import { codeOf } from "../../support/failures";
import {
  expectToSurvivePowerLoss,
  expectToSurvivePowerLossAfterCrash,
  type PowerLossScenario,
} from "../../support/powerLoss";
import { temporaryFolder } from "../../support/temporaryFolder";
import { errorOf } from "../../support/expectError";

describe("FileStore", () => {
  let folder: string;
  let journal: string;

  beforeEach(() => {
    folder = temporaryFolder("channels-");
    journal = join(folder, "channels.journal");
  });

  async function stored(save: (store: FileStore) => Promise<unknown>): Promise<void> {
    const store = await FileStore.open(folder);
    await save(store);
    await store.close();
  }

  async function tornWrites(): Promise<readonly string[]> {
    const names = (await readdir(folder)).filter((name) => name.startsWith("torn-"));
    return Promise.all(names.map((name) => readFile(join(folder, name), "utf8")));
  }

  it("loads its records but saves nothing if the disk is too full to keep a torn write", async () => {
    await stored((store) => store.save("0xa", "one"));
    await writeFile(journal, "0123", { flag: "a" });
    const before = await readFile(journal);
    const full = Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
    const store = await FileStore.open(folder, { fs: { ...nodeFileSystem, writeFile: () => Promise.reject(full) } });
    expect(await store.load("0xa")).to.equal("one");
    expect(await errorOf(store.save("0xa", "two"), Error)).to.equal(full);
    await store.close();
    expect(await readFile(journal)).to.deep.equal(before);
  });

  for (const durability of ["process", "power"] as const) {
    it(`returns each channel's last saved state after reopening (durability: ${durability})`, async () => {
      const store = await FileStore.open(folder, { durability });
      await Promise.all([store.save("0xa", "one"), store.save("0xb", "two words"), store.save("0xa", "three")]);
      await store.close();
      const again = await FileStore.open(folder);
      expect(await again.load("0xa")).to.equal("three");
      expect(await again.load("0xb")).to.equal("two words");
      expect(await again.load("0xc")).to.equal(undefined);
      expect(await again.channels()).to.deep.equal(["0xa", "0xb"]);
      await again.close();
    });
  }

  it("has written the state to the journal file by the time save resolves", async () => {
    const store = await FileStore.open(folder);
    await store.save("0xa", "record");
    expect(await readFile(journal, "utf8")).to.contain(" 0xa record\n");
    await store.close();
  });

  it("loses only the last write if the journal is truncated at any byte of its line, and keeps a copy of it", async () => {
    await stored(async (store) => {
      await store.save("0xa", "one");
      await store.save("0xa", "two");
    });
    const { size } = await stat(journal);
    const first = (await readFile(journal, "utf8")).indexOf("\n") + 1;
    for (let bytes = first; bytes < size - 1; bytes++) {
      await truncate(journal, bytes);
      const torn = (await readFile(journal, "utf8")).slice(first);
      await stored(async (store) => expect(await store.load("0xa")).to.equal("one"));
      expect((await stat(journal)).size).to.equal(first);
      if (torn !== "") expect(await tornWrites()).to.include(torn);
      await stored((store) => store.save("0xa", "two"));
    }
  });

  it("discards the rest of the last write batch, even intact lines, after a part of it that never reached the disk", async () => {
    // The first record is written alone; the others wait and are written together.
    await stored((store) =>
      Promise.all([store.save("0xa", "one"), store.save("0xa", "two"), store.save("0xb", "three")]),
    );
    const torn = (await readFile(journal, "utf8")).replace("0xa two", "\0".repeat(7));
    await writeFile(journal, torn);
    await stored(async (store) => {
      expect(await store.load("0xa")).to.equal("one");
      expect(await store.load("0xb")).to.equal(undefined);
    });
    expect(await tornWrites()).to.deep.equal([torn.slice(torn.indexOf("\n") + 1)]);
  });

  it("throws STORE_CORRUPT if the journal is damaged before its last write batch", async () => {
    await stored(async (store) => {
      await store.save("0xa", "one");
      await store.save("0xa", "two");
      await store.save("0xa", "three");
    });
    const text = await readFile(journal, "utf8");
    await writeFile(journal, text.replace("one", "0ne"));
    expect(await codeOf(FileStore.open(folder))).to.equal("STORE_CORRUPT");
  });

  it("compacts a large journal, keeping each channel's latest state", async () => {
    const store = await FileStore.open(folder, { durability: "process", compactAboveBytes: 4_096 });
    await store.save("0xb", "kept");
    for (let save = 0; save < 500; save++) await store.save("0xa", `${save}`.padStart(100, "-"));
    await store.close();
    expect((await stat(journal)).size).to.be.lessThan(8_192);
    const again = await FileStore.open(folder);
    expect(await again.load("0xa")).to.equal("499".padStart(100, "-"));
    expect(await again.load("0xb")).to.equal("kept");
    await again.close();
  });

  it("throws STORE_CORRUPT if a compacted journal is damaged before its last line", async () => {
    const store = await FileStore.open(folder, { compactAboveBytes: 0 });
    for (const id of ["0xa", "0xb", "0xc"]) await store.save(id, "one");
    await store.close();
    await writeFile(journal, (await readFile(journal, "utf8")).replace("0xb one", "0xb 0ne"));

    expect(await codeOf(FileStore.open(folder))).to.equal("STORE_CORRUPT");
  });

  it("rejects an ID or a record that it could not read back, and still saves others", async () => {
    await stored(async (store) => {
      await errorOf(store.save("0xa", "{\n}"), RangeError);
      await errorOf(store.save("0xa", "{\r}"), RangeError);
      await errorOf(store.save("0xa 0xb", "one"), RangeError);
      await store.save("0xb", "two");
      expect(await store.channels()).to.deep.equal(["0xb"]);
    });
    await stored(async (store) => expect(await store.channels()).to.deep.equal(["0xb"]));
  });

  it("throws STORE_LOCKED if the folder is already open in another store", async () => {
    const store = await FileStore.open(folder);
    expect(await codeOf(FileStore.open(folder))).to.equal("STORE_LOCKED");
    await store.close();
    await (await FileStore.open(folder)).close();
  });

  it("rejects every save after the store is closed", async () => {
    const store = await FileStore.open(folder);
    await store.save("0xa", "one");
    await store.close();
    for (let attempt = 0; attempt < 2; attempt++) {
      const failed = await store.save("0xa", "two").then(
        () => false,
        () => true,
      );
      expect(failed).to.equal(true);
    }
  });
});

describe("FileStore after a power loss", () => {
  const FOLDER = "data/channels";
  const recordsOf = (store: FileStore) => Promise.all([store.load("0xa"), store.load("0xb")]);

  const scenario: PowerLossScenario<readonly (string | undefined)[]> = {
    initial: [undefined, undefined],
    ignored: /^lock/,
    async run(disk) {
      // The third record takes the journal above this size, so the fourth is appended to a compacted journal.
      const store = await FileStore.open(join(disk.root, FOLDER), { compactAboveBytes: 50, fs: disk });
      try {
        await disk.change(["one", undefined], () => store.save("0xa", "one"));
        await disk.change(["one", "two"], () => store.save("0xb", "two"));
        await disk.change(["three", "two"], () => store.save("0xa", "three"));
        await disk.change(["three", "four"], () => store.save("0xb", "four"));
      } finally {
        await store.close();
      }
    },
    async recover(root) {
      const store = await FileStore.open(join(root, FOLDER));
      return recordsOf(store).finally(() => store.close());
    },
  };

  it("keeps every saved channel state, wherever the power fails [CLIENT-1]", () => expectToSurvivePowerLoss(scenario));

  it("keeps every channel state that it returned after a process crash if the power then fails [CLIENT-1]", () =>
    expectToSurvivePowerLossAfterCrash(scenario, async (disk) => {
      const store = await FileStore.open(join(disk.root, FOLDER), { fs: disk });
      disk.acknowledge(await recordsOf(store));
      await store.close();
    }));
});
