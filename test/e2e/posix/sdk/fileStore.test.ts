import { statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { FileStore } from "../../../../sdk/store/fileStore";
import { temporaryFolder } from "../../../support/temporaryFolder";

describe("FileStore: file permissions", () => {
  it("lets only its owner read the journal, also after a compaction", async () => {
    const folder = temporaryFolder("journal-");
    const journal = () => statSync(join(folder, "channels.journal"));
    const store = await FileStore.open(folder, { compactAboveBytes: 1 });
    const created = journal();
    await store.save("key", "secret");
    await store.close();
    const compacted = journal();
    expect(compacted.ino).not.to.equal(created.ino);
    expect([created.mode & 0o777, compacted.mode & 0o777]).to.deep.equal([0o600, 0o600]);
  });
});
