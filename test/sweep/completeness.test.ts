import { join } from "node:path";
import { expect } from "chai";
import { build } from "esbuild";
import hre from "hardhat";
import { SCENARIOS } from "./scenarios/all";
import { HARDHAT_TASKS, LEFT_OUT, READ_ONLY } from "./unsweptTasks";

/** Matches each way for a task to get an account that can sign: from its session, from Hardhat, or from a key. */
const GETS_SIGNER = /\.(signer|signerAtHand|sender|getSigners?)\(|new Wallet\d*\(|eth_send/;

/** Returns the code that each task module can reach, without the session, through which every task could send. */
async function reachableCode(modules: readonly string[]): Promise<string[]> {
  const { outputFiles } = await build({
    entryPoints: modules.map((module) => join(hre.config.paths.root, "tasks", `${module}.ts`)),
    bundle: true,
    packages: "external",
    external: ["*/session"],
    platform: "node",
    format: "esm",
    outdir: "unwritten",
    write: false,
  });
  return outputFiles.map(({ text }) => text);
}

describe("The scenarios of the interruption sweep", () => {
  it("cover every task, unless it is read-only or is left out for a stated reason", () => {
    const tasks = Object.values(hre.tasks).flatMap(({ name, isSubtask }) => (isSubtask ? [] : [name]));
    const swept = tasks.filter((name) => SCENARIOS.some(({ command }) => command === name));
    const unswept = [...Object.keys(READ_ONLY), ...LEFT_OUT.flatMap((group) => group.tasks)];
    expect([...swept, ...unswept].sort()).to.deep.equal(tasks.sort());
  });

  it("count a task as read-only only if its code cannot get a signer", async () => {
    const [sending, ...code] = await reachableCode(["node/pledge", ...Object.values(READ_ONLY)]);
    expect(sending).to.match(GETS_SIGNER);
    for (const [index, name] of Object.keys(READ_ONLY).entries()) {
      expect(code[index]?.includes(`"${name}"`), `the module of ${name} defines it`).to.equal(true);
      expect(GETS_SIGNER.exec(code[index] ?? "")?.[0], `how ${name} gets a signer`).to.equal(undefined);
    }
  });
});

describe("The flags that tasks share", () => {
  const ours = Object.values(hre.tasks).filter(({ name, isSubtask }) => !isSubtask && !HARDHAT_TASKS.includes(name));
  const lacking = (flag: string): readonly string[] =>
    ours.filter(({ paramDefinitions }) => paramDefinitions[flag]?.isFlag !== true).map(({ name }) => name);

  it("gives every task --json", () => {
    expect(ours.length).to.be.above(150);
    expect(lacking("json")).to.deep.equal([]);
  });

  it("gives --dry-run to every task that can send", () => {
    expect(lacking("dryRun").filter((name) => !(name in READ_ONLY))).to.deep.equal([]);
  });
});
