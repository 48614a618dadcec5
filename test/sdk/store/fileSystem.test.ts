import { expect } from "chai";
import { nodeFileSystem, syncFolder, type FileSystem } from "../../../sdk/store/fileSystem";
import { errorOf } from "../../support/expectError";

/** Returns a file system on which flushing fails with an error code. */
function failingWith(code: string): FileSystem {
  return {
    ...nodeFileSystem,
    canSyncFolders: true,
    async open() {
      const handle = await nodeFileSystem.open(__filename, "r");
      handle.sync = () => Promise.reject(Object.assign(new Error(code), { code }));
      return handle;
    },
  };
}

describe("syncFolder", () => {
  it("resolves if the file system cannot flush folders", async () => {
    for (const code of ["EINVAL", "ENOTSUP"]) await syncFolder(failingWith(code), "folder");
  });

  it("rejects if the disk reports an error", async () => {
    const error = await errorOf(syncFolder(failingWith("EIO"), "folder"), Error);
    expect(error).to.have.property("code", "EIO");
  });
});
