import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { runDry } from "../../../tasks/dryRun/runDry";
import { removeTaskFile, writeTaskFile } from "../../../tasks/fileChanges";
import { temporaryFolder } from "../../support/temporaryFolder";
import { readFiles } from "../harness/files";

const TASKS = join(__dirname, "../../../tasks");

/** Matches the calls that create, change or delete a file. */
const CHANGES_FILE =
  /(?<![.\w])((writeFile|appendFile|copyFile|cp|mkdir|mkdtemp|rm|rmdir|unlink|rename|truncate|chmod|symlink)(Sync)?|createWriteStream|replaceFile|writePrivateFile|createFolder|createIgnoredFolder|keepOutOfGit|with(Deployment|Trial)Lock)\(|\)\.save\(/;

/** The modules that change files, each of which checks for a dry run itself. */
const WRITERS = [
  "deployment/deployTrial.ts",
  "fileChanges.ts",
  "game/secrets.ts",
  "layer2/contract/chainData.ts",
  "role/scheduleFile.ts",
];

describe("The tasks' changes of files", () => {
  it("are all made by modules that check for a dry run", () => {
    const modules = globSync("**/*.ts", { cwd: TASKS }).map((path) => path.replaceAll("\\", "/"));
    const writers = modules.filter((path) => CHANGES_FILE.test(readFileSync(join(TASKS, path), "utf8")));
    expect(writers).to.have.members(WRITERS);
  });

  it("are only listed in a dry run", async () => {
    const folder = temporaryFolder("changes-");
    await writeTaskFile(join(folder, "old"), "old");
    const before = readFiles(folder);
    const change = async (): Promise<void> => {
      await writeTaskFile(join(folder, "new"), "new", { isSecret: true });
      await removeTaskFile(join(folder, "old"));
    };
    expect((await runDry(change, true)).actions).to.have.length(2);
    expect(readFiles(folder)).to.deep.equal(before);
  });
});
