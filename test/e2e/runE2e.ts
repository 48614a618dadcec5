import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { ensureBuilt } from "../../tools/build/targets.cjs";
import { testFilesIn } from "../../tools/testFiles";
import { TEST_HEAP_FLAGS } from "../../tools/testHeap";
import { filesOfShard, parseShard, type Shard } from "../../tools/testShards";

// Entry point of `npm run test:e2e`. Browser tests run first, on networks with relayers and then on networks without.
// On a machine with enough cores, several groups of them run at once, each on a network of its own. The other tests that
// depend on real time follow. Tests that only compute run in the background from the start, and use the CPU time during
// which the others wait for blocks.

const HARDHAT = require.resolve("hardhat/internal/cli/bootstrap.js");
const NODE_WHEN_IDLE = ["bash", join(__dirname, "../../tools/whenIdle.sh"), process.execPath] as const;
const IN_WORKERS = [HARDHAT, "test", "--parallel", "--no-compile"];
const ON_ONE_NETWORK = [
  ...[...TEST_HEAP_FLAGS, require.resolve("mocha/bin/mocha.js"), "--timeout", "600000", "--exit"],
  ...["--require", "tsx/cjs", "--require", require.resolve("../support/beforeTests")],
  ...["--require", require.resolve("./browser/playground")],
];

/**
 * The tests that only compute, and therefore pass however little CPU time they get. A test does not belong here if it
 * has a deadline, as an RPC request does, or if it runs `hardhat compile` in this checkout, which rewrites a shared file.
 */
const BACKGROUND = [
  "guides/newGame.test.ts",
  "guides/package.test.ts",
  "models",
  "processes/hardhat/gasReport.test.ts",
  "processes/hardhat/startup.test.ts",
  "processes/hardhat/testTask.test.ts",
];

/**
 * The browser tests that use neither cross-chain messages, validators nor batch certificates. Their networks start no
 * relayers, which would use most of the CPU time of an idle network.
 */
const WITHOUT_RELAYERS = [
  ...["account", "boardIsolation", "boards", "createdGame", "eas", "files", "firstMinute", "friends", "hostileBoard"],
  ...["hostileServer", "installedApp", "login", "names", "oneBalance", "opponents", "pages", "polls", "savings"],
  ...["playOut", "starting", "trouble", "world", "worldFolder", "years/singlePlayer"],
].map((name) => `browser/${name}.test.ts`);

/** These files do not use the shared network. They run first, so that it does not idle beside them. */
const BEFORE_SHARED_NETWORK = ["boardIsolation", "hostileServer", "oneBalance", "playOut"].map(
  (name) => `browser/${name}.test.ts`,
);

/** Number of browser test files that make it worth starting another network. */
const FILES_PER_NETWORK = 6;
/** A network and its browsers need spare CPU time, because the lobby gives players only ten seconds to sit down. */
const CORES_PER_NETWORK = 2;

interface Options {
  readonly grep?: string;
  readonly deep?: true;
  readonly shard: Shard;
}

/** A child process whose output is held back, so that the reports of concurrent processes do not mix. */
interface Job {
  /** Prints the output so far, and all further output until the process ends. Resolves to true on success. */
  report(): Promise<boolean>;
}

interface JobOptions {
  readonly isBackground?: boolean;
  /** Additional environment variables. */
  readonly env?: NodeJS.ProcessEnv;
}

function startJob(name: string, args: readonly string[], { isBackground, env }: JobOptions = {}): Job {
  const startedAt = performance.now();
  const [command, ...prefix] = isBackground === true ? NODE_WHEN_IDLE : [process.execPath];
  const child = spawn(command, [...prefix, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, ...env },
  });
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

/** Sorts the files of a shard into the four kinds that are run differently. Each kind is divided evenly. */
function selectFiles(paths: readonly string[], shard: Shard) {
  const files = testFilesIn(paths);
  const within = (places: readonly string[]): string[] => {
    const selected = new Set(testFilesIn(places.map((place) => join(__dirname, place))));
    return files.filter((file) => selected.has(file));
  };
  const [browser, withoutRelayers, background] = [within(["browser"]), within(WITHOUT_RELAYERS), within(BACKGROUND)];
  const withRelayers = browser.filter((file) => !withoutRelayers.includes(file));
  const others = files.filter((file) => !browser.includes(file) && !background.includes(file));
  return {
    withRelayers: filesOfShard(withRelayers, shard),
    withoutRelayers: filesOfShard([...new Set([...within(BEFORE_SHARED_NETWORK), ...withoutRelayers])], shard),
    background: filesOfShard(background, shard),
    others: filesOfShard(others, shard),
  };
}

async function main(paths: string[], { grep, deep, shard }: Options): Promise<void> {
  const { withRelayers, withoutRelayers, background, others } = selectFiles(paths, shard);
  const browser = [...withRelayers, ...withoutRelayers];
  if (deep) process.env.DEEP = "1";
  if (!(await startJob("Compilation", [HARDHAT, "compile"]).report())) process.exit(1);
  // Otherwise each of the concurrent processes would build the same files.
  if (browser.length > 0) await Promise.all([ensureBuilt("web"), ensureBuilt("programs")]);

  const filter = grep === undefined ? [] : ["--grep", grep];
  const start = (name: string, runner: readonly string[], files: readonly string[], options?: JobOptions): Job[] =>
    files.length === 0 ? [] : [startJob(name, [...runner, ...filter, ...files], options)];
  const results: boolean[] = [];
  const report = async (jobs: readonly Job[]): Promise<void> => {
    for (const job of jobs) results.push(await job.report());
  };

  const maxNetworks = Math.max(1, Math.floor(availableParallelism() / CORES_PER_NETWORK));
  const startOnNetworks = (name: string, files: readonly string[], options?: JobOptions): Job[] => {
    const count = Math.min(maxNetworks, Math.ceil(files.length / FILES_PER_NETWORK));
    return Array.from({ length: count }, (_, at) => at + 1).flatMap((index) =>
      start(`${name}, network ${index} of ${count}`, ON_ONE_NETWORK, filesOfShard(files, { index, count }), options),
    );
  };

  console.log(`Test files: ${browser.length} browser, ${others.length} other, ${background.length} in the background`);
  const backgroundJobs = start("Background tests", IN_WORKERS, background, { isBackground: true });
  await report(startOnNetworks("Browser tests with relayers", withRelayers));
  await report(startOnNetworks("Browser tests without relayers", withoutRelayers, { env: { WITHOUT_RELAYERS: "1" } }));
  await report(start("Other tests", IN_WORKERS, others));
  await report(backgroundJobs);
  if (results.includes(false)) {
    console.log("Some tests FAILED. Their reports are above.");
    process.exitCode = 1;
  }
}

new Command("test:e2e")
  .argument("[paths...]", "test files or folders", [__dirname])
  .option("-g, --grep <text>", "only tests with this in their titles")
  .option("--deep", "models run all their operations, and a relayer crashes at every step")
  .option("--shard <i/n>", "divide the files into n parts, and run part i", parseShard, { index: 1, count: 1 })
  .action(main)
  .parseAsync()
  .catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
