import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { basename, dirname, relative, sep } from "node:path";
import { Command } from "commander";
import { ensureBuilt } from "../../tools/build/targets.cjs";
import { testFilesIn } from "../../tools/testFiles";
import { filesOfShard } from "../../tools/testShards";
import { LONG_TIMEOUT_MS, TEST_V8_FLAGS } from "../../tools/testWorkers";

// Entry point of `npm run test:e2e`. It runs one folder after another, so that tests which only compute never take CPU
// time from tests that depend on real time. The browser tests of a folder share a process and a local network. On a
// machine with enough cores, they are divided among several networks. All other tests run in parallel workers.

const HARDHAT = require.resolve("hardhat/internal/cli/bootstrap.js");
const IN_WORKERS = [HARDHAT, "test", "--parallel", "--no-compile"];
const ON_ONE_NETWORK = [
  ...TEST_V8_FLAGS,
  require.resolve("mocha/bin/mocha.js"),
  `--timeout=${LONG_TIMEOUT_MS}`,
  "--exit",
  "--require=tsx/cjs",
  `--require=${require.resolve("../support/beforeTests")}`,
  `--require=${require.resolve("./browser/playground")}`,
];

/** Number of browser test files that make it worth starting another network. */
const FILES_PER_NETWORK = 6;
/** A network and its browsers need spare CPU time, because the lobby gives players only ten seconds to sit down. */
const CORES_PER_NETWORK = 2;

interface Options {
  readonly grep?: string;
  readonly deep?: true;
}

/** A child process whose output is held back, so that the reports of concurrent processes do not mix. */
interface Job {
  /** Prints the output so far, and all further output until the process ends. Resolves to true on success. */
  report(): Promise<boolean>;
}

function startJob(name: string, args: readonly string[]): Job {
  const startedAt = performance.now();
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "pipe"] });
  const held: (Buffer | string)[] = [];
  let print = (data: Buffer | string): void => void held.push(data);
  for (const output of [child.stdout, child.stderr]) output.on("data", (data: Buffer) => print(data));
  const done = once(child, "close").then(([code]) => {
    const seconds = Math.round((performance.now() - startedAt) / 1_000);
    print(`${name}: ${code === 0 ? "succeeded" : "FAILED"} after ${seconds} s\n`);
    return code === 0;
  });
  return {
    report() {
      print = (data) => void process.stdout.write(data);
      held.splice(0).forEach(print);
      return done;
    },
  };
}

const isBrowserFolder = (folder: string): boolean => folder.split(sep).includes("browser");

/** A folder with this name has a test that starts the whole local network, which needs all of a small machine. */
const ALONE = "alone";

/** Groups browser tests and lone ones by their own folder, and other tests by their subfolder of `test/e2e`. */
function groupByFolder(files: readonly string[]): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const file of files) {
    const folder = relative(__dirname, dirname(file));
    const [topFolder = ""] = folder.split(sep);
    const name = isBrowserFolder(folder) || basename(folder) === ALONE ? folder : topFolder;
    groups.set(name, [...(groups.get(name) ?? []), file]);
  }
  return groups;
}

function startFolder(folder: string, files: readonly string[], filter: readonly string[]): Job[] {
  if (!isBrowserFolder(folder)) return [startJob(folder, [...IN_WORKERS, ...filter, ...files])];
  const maxNetworks = Math.max(1, Math.floor(availableParallelism() / CORES_PER_NETWORK));
  const count = Math.min(maxNetworks, Math.ceil(files.length / FILES_PER_NETWORK));
  return Array.from({ length: count }, (_, at) => {
    const index = at + 1;
    const shard = filesOfShard(files, { index, count });
    return startJob(`${folder}, network ${index} of ${count}`, [...ON_ONE_NETWORK, ...filter, ...shard]);
  });
}

async function main(paths: string[], { grep, deep }: Options): Promise<void> {
  const groups = groupByFolder(testFilesIn(paths));
  if (deep) process.env.DEEP = "1";
  if (!(await startJob("Compilation", [HARDHAT, "compile"]).report())) process.exit(1);
  // Otherwise each of the concurrent processes would build the same files.
  if ([...groups.keys()].some(isBrowserFolder)) await Promise.all([ensureBuilt("web"), ensureBuilt("programs")]);

  const filter = grep === undefined ? [] : ["--grep", grep];
  const results: boolean[] = [];
  for (const [folder, files] of groups) {
    console.log(`${folder}: running ${files.length} test ${files.length === 1 ? "file" : "files"}`);
    for (const job of startFolder(folder, files, filter)) results.push(await job.report());
  }
  if (results.includes(false)) {
    console.log("Some tests FAILED. Their reports are above.");
    process.exitCode = 1;
  }
}

new Command("test:e2e")
  .argument("[paths...]", "test files or folders", [__dirname])
  .option("-g, --grep <text>", "only tests with this in their titles")
  .option("--deep", "run the tests at their full size, as .ci/full does")
  .action(main)
  .parseAsync()
  .catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
