import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import hre from "hardhat";
import { hardhat } from "../../../support/processes/commandLine";
import { temporaryFolder } from "../../../support/temporaryFolder";

const REPOSITORY = resolve(__dirname, "../../../..");

/** Creates a project whose configuration loads two task modules as the real one does. */
function createProject(): string {
  const folder = temporaryFolder("tasks-");
  symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"), "junction");
  for (const path of ["tsconfig.json", "package.json", "tools/hardhat", "tasks/hardhatPositionals.ts"]) {
    cpSync(join(REPOSITORY, path), join(folder, path), { recursive: true });
  }
  const files = {
    "hardhat.config.ts": `import { requestedTask } from "./tools/hardhat/plugins";
      import { loadTasks } from "./tools/hardhat/loadTasks";
      loadTasks(__dirname, [require.resolve("./one"), require.resolve("./two")], requestedTask);
      process.on("exit", () => console.log("toolbox:", Object.keys(require.cache).some((file) => file.includes("ignition"))));`,
    "one.ts": `import { task } from "hardhat/config";
      import { DESCRIPTION } from "./description";
      console.log("loaded one");
      task("one", DESCRIPTION).addParam("value").setAction(async ({ value }) => console.log("ran with", value));`,
    "two.ts": 'console.log("loaded two");',
    "description.ts": 'export const DESCRIPTION = "Old description";',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

describe("Hardhat CLI: lazy task loading", () => {
  it("lists every task and scope with its description in the --help output", async () => {
    // The first run may have to write the catalog. This process has loaded the whole toolbox and all tasks.
    await hardhat(["--help"], {});
    const { output } = await hardhat(["--help"], {});
    const listed = Array.from(output.matchAll(/^ {2}(\w\S*) *\t(.*)$/gm), ([, name, text]) => `${name} ${text}`);
    const defined = [...Object.values(hre.tasks).filter(({ isSubtask }) => !isSubtask), ...Object.values(hre.scopes)];
    expect(listed).to.have.members(defined.map(({ name, description = "" }) => `${name} ${description}`));
  });

  it("prints all of a task's output, even if that is more than a pipe holds", async () => {
    const folder = temporaryFolder("output-");
    const config = join(folder, "hardhat.config.js");
    const lines = [
      `require("tsx/cjs");`,
      `require(${JSON.stringify(join(REPOSITORY, "hardhat.config.ts"))});`,
      `task("print", async () => [console.log, console.error].forEach((print) => print("#".repeat(2e6))));`,
    ];
    symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"), "junction");
    writeFileSync(config, lines.join("\n"));
    const { code, output } = await hardhat(["--config", config, "print"], {});
    expect([code, output.match(/#/g)?.length]).to.deep.equal([0, 4e6]);
  });

  it("loads only the requested task's module, and refreshes its cached task list if a source changes or the cache is corrupt", async () => {
    const folder = createProject();
    const run = async (...args: string[]): Promise<string> => (await hardhat(args, {}, undefined, folder)).output;
    expect(await run("--help")).to.contain("loaded two");
    expect(await run("--help"))
      .to.contain("Old description")
      .and.contain("toolbox: false")
      .and.not.contain("loaded");
    expect(await run("--network", "hardhat", "one", "--value", "test"))
      .to.contain("ran with test")
      .and.contain("toolbox: false")
      .and.not.contain("loaded two");
    expect(await run("help", "one")).to.contain("--value");
    expect(await run("ignition", "--help")).to.contain("visualize");

    writeFileSync(join(folder, "description.ts"), 'export const DESCRIPTION = "New description";');
    expect(await run("--help")).to.contain("New description");
    writeFileSync(join(folder, "two.ts"), 'require("hardhat/config").task("two", async () => console.log("ran two"));');
    expect(await run("two")).to.contain("ran two");
    writeFileSync(join(folder, "cache/task-catalog.json"), '{"tasks":');
    expect(await run("two")).to.contain("ran two");
  });
});
