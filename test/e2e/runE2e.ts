import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants, setPriority } from "node:os";
import { join, sep } from "node:path";
import { Command } from "commander";
import { testFilesIn } from "../../tools/testFiles";

// Entry point of `npm run test:e2e`. Browsers and processes have deadlines and often wait for a block. Models only
// compute, so they run meanwhile at a low priority.

const HARDHAT = require.resolve("hardhat/internal/cli/bootstrap.js");
const PARALLEL = [HARDHAT, "test", "--parallel", "--no-compile"];
/** One process and one network, in the order of the files' names: the last ones change its fees and clocks. */
const SERIAL = [
  ...[require.resolve("mocha/bin/mocha.js"), "--timeout", "300000", "--exit"],
  ...["--require", "tsx/cjs", "--require", require.resolve("./browser/playground")],
];

/** Runs Node, and resolves to whether it succeeded. With `behind` it yields the processor, and prints after that. */
async function run(args: readonly string[], behind?: Promise<unknown>): Promise<boolean> {
  const child = spawn(process.execPath, args, { stdio: behind ? "pipe" : "inherit" });
  if (behind && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  const held: Buffer[] = [];
  let print = (data: Buffer): void => void held.push(data);
  for (const output of [child.stdout, child.stderr]) output?.on("data", (data: Buffer) => print(data));
  const closed = once(child, "close");
  await behind;
  print = (data) => void process.stdout.write(data);
  held.forEach(print);
  return (await closed)[0] === 0;
}

async function main(paths: string[], { grep, deep }: { readonly grep?: string; readonly deep?: true }): Promise<void> {
  const files = testFilesIn(paths);
  if (deep) process.env.DEEP = "1";
  if (!(await run([HARDHAT, "compile"]))) process.exit(1);

  const under = (folder: string): string[] => files.filter((file) => file.startsWith(join(__dirname, folder) + sep));
  const [browser, models] = [under("browser"), under("models")];
  const others = files.filter((file) => !browser.includes(file) && !models.includes(file));
  const test = async (runner: readonly string[], some: readonly string[], behind?: Promise<unknown>) =>
    some.length === 0 || run([...runner, ...(grep === undefined ? [] : ["--grep", grep]), ...some], behind);

  console.log(`Testing ${files.length} files; ${models.length} of models report last`);
  const inBrowser = test(SERIAL, browser);
  const asProcesses = inBrowser.then(() => test(PARALLEL, others));
  const passed = {
    models: await test(PARALLEL, models, asProcesses),
    browser: await inBrowser,
    others: await asProcesses,
  };
  const failed = Object.entries(passed).filter(([, hasPassed]) => !hasPassed);
  for (const [name] of failed) console.log(`${name}: FAILED, see above`);
  process.exitCode = failed.length === 0 ? 0 : 1;
}

new Command("test:e2e")
  .argument("[paths...]", "test files or folders", [__dirname])
  .option("-g, --grep <text>", "only tests with this in their titles")
  .option("--deep", "models run all their operations, and a relayer crashes at every step")
  .action(main)
  .parseAsync()
  .catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
