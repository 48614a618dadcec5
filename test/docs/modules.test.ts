import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "chai";
import { projectFiles } from "./markdown";

/** A folder with more sources is a corridor: it hides its parts. */
const CORRIDOR_FILES = 25;

const foldersIn = (parent: string, except: readonly string[]): readonly string[] =>
  readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !except.includes(entry.name))
    .map(({ name }) => `${parent}/${name}`);

describe("The modules", () => {
  it("have a README and a DESIGN each", () => {
    const modules = [
      ...["deploy", "devnet", "ops", "protocol", "relayer", "runtime", "sdk", "sdk/command", "tasks", "web"],
      ...["relayer/layer2/sequencer", "relayer/layer2/thread"],
      ...foldersIn("contracts", ["access", "apps", "mocks"]),
      ...foldersIn("contracts/apps", []),
      ...foldersIn("services", []),
      // The relayer's own documents describe these three.
      ...foldersIn("relayer", ["app", "config", "role"]),
    ];
    const wanted = modules.flatMap((module) => [`${module}/README.md`, `${module}/DESIGN.md`]);
    expect(wanted.filter((path) => !existsSync(path))).to.deep.equal([]);
  });

  it("keep at most a tenth of the sources in corridors", async () => {
    const isSource = (path: string): boolean =>
      /\.(tsx?|sol)$/.test(path) && !/^(test|protocol\/abi|contracts\/mocks)\//.test(path);
    const folders = (await projectFiles()).filter(isSource).map((path) => dirname(path));
    const inCorridors = folders.filter((folder) => folders.filter((each) => each === folder).length > CORRIDOR_FILES);
    expect(inCorridors.length / folders.length, [...new Set(inCorridors)].join()).to.be.at.most(0.1);
  });
});
