import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { InputError } from "../../../protocol/input/inputError";
import { MAX_INPUT_BYTES } from "../../../protocol/input/limits";
import { fileProblem, readUserFile } from "../../../sdk/store/userFile";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("readUserFile", () => {
  const fileOf = (size: number): string => {
    const path = join(temporaryFolder("user-"), "file");
    writeFileSync(path, "start");
    truncateSync(path, size);
    return path;
  };

  it("reads a file that is exactly at its limit", () => {
    const bytes = readUserFile(fileOf(MAX_INPUT_BYTES.secret), "secret");
    expect([bytes.length, bytes.toString("utf8", 0, 5)]).to.deep.equal([MAX_INPUT_BYTES.secret, "start"]);
  });

  it("names the limit if a file is larger, or a device is endless", () => {
    for (const path of [fileOf(MAX_INPUT_BYTES.secret + 1), "/dev/zero"]) {
      expect(() => readUserFile(path, "secret")).to.throw(InputError, "limit of 1 MB");
    }
  });

  it("blames the path only for an error of the file system", () => {
    const problemOf = (path: string): string | undefined => {
      try {
        return void readUserFile(path, "secret");
      } catch (error) {
        return fileProblem(error);
      }
    };
    expect(problemOf(join(temporaryFolder("user-"), "missing"))).to.contain("path");
    expect(problemOf(temporaryFolder("user-"))).to.contain("folder");
    expect(problemOf(fileOf(2e6))).not.to.contain("path");
  });
});
