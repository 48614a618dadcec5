import { dirname } from "node:path";
import { expect } from "chai";
import { projectFiles } from "./markdown";

/** A folder with more sources is a corridor: it hides its parts. */
const CORRIDOR_FILES = 25;

describe("Source folder layout", () => {
  it("keeps at most 10% of the source files in folders that have more than 25 files", async () => {
    const isSource = (path: string): boolean =>
      /\.(tsx?|sol)$/.test(path) && !/^(test|protocol\/abi|contracts\/mocks)\//.test(path);
    const folders = (await projectFiles()).filter(isSource).map((path) => dirname(path));
    const inCorridors = folders.filter((folder) => folders.filter((each) => each === folder).length > CORRIDOR_FILES);
    expect(inCorridors.length / folders.length, [...new Set(inCorridors)].join()).to.be.at.most(0.1);
  });
});
