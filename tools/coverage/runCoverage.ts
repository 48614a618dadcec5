import { fork } from "node:child_process";
import { createHash } from "node:crypto";
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { relative, join, resolve } from "node:path";
import { format, resolveConfig } from "prettier";
import { LEAST, byContract, percent } from "./figures";
import { compared, gapsOf, type Gap } from "./gaps";
import { merged, type Coverage } from "./istanbul";
import { modulesOf, testsOf } from "./plan";
import type { Progress } from "./reporter";
import { documented, snapshotOf, tables } from "./snapshot";
import { UNREACHED } from "./unreached";

/**
 * Measures the tests' coverage of the production contracts, prints it by module, and writes `tools/snapshots/coverage.json`
 * and the tables of `docs/COVERAGE.md`. Exits with 1 if a test fails, if the total is below `LEAST`, or if the gaps
 * differ from those explained in `unreached.ts`. `MODULE` measures one module by its own tests and writes nothing.
 * `JOBS` sets the number of processes, default 2; each needs about 3 GB.
 */
const ROOT = resolve(__dirname, "../..");
const FOLDER = join(ROOT, ".coverage");
/** Name of the results file of each process. */
const MEASURED = "coverage-final.json";
const FINGERPRINT = join(FOLDER, "sources.sha256");
const SNAPSHOT = join(ROOT, "tools/snapshots/coverage.json");
const DOCUMENT = join(ROOT, "docs/COVERAGE.md");

interface Failure {
  readonly title: string;
  readonly error: string;
}

interface ShardResult {
  readonly coverage: Coverage;
  readonly tests: number;
  readonly failures: readonly Failure[];
}

/** Distributes the test files over the jobs, so that each gets about the same number of bytes. */
function dealt(files: readonly string[], jobs: number): readonly (readonly string[])[] {
  const largest = [...files].sort((a, b) => statSync(join(ROOT, b)).size - statSync(join(ROOT, a)).size);
  const holder = (index: number): number => {
    const at = index % (2 * jobs);
    return at < jobs ? at : 2 * jobs - 1 - at;
  };
  const shards = Array.from({ length: jobs }, (_, job) =>
    largest.filter((_file, index) => holder(index) === job).sort(),
  );
  return shards.filter((shard) => shard.length > 0);
}

async function runShard(
  number: number,
  files: readonly string[],
  report: (line: string) => void,
): Promise<ShardResult> {
  const folder = join(FOLDER, `${number}`);
  mkdirSync(folder, { recursive: true });
  rmSync(join(folder, MEASURED), { force: true });
  const logFile = join(folder, "log.txt");
  const log = openSync(logFile, "w");
  const pattern = files.length === 1 ? (files[0] as string) : `{${files.join()}}`;
  const child = fork(require.resolve("hardhat/internal/cli/cli"), ["coverage", "--testfiles", pattern], {
    cwd: ROOT,
    env: { ...process.env, COVERAGE_FOLDER: relative(ROOT, folder) },
    execArgv: [],
    stdio: ["ignore", log, log, "ipc"],
  });
  closeSync(log);

  const failures: Failure[] = [];
  let tests = 0;
  child.on("message", (progress: Progress) => {
    if (progress.kind === "failure") return void failures.push(progress);
    tests += progress.tests;
    report(`${progress.file}: ${progress.tests} tests, ${progress.seconds} s`);
  });
  const status = await new Promise((done, failed) => child.on("error", failed).on("exit", done));
  if (status !== 0 && failures.length === 0) {
    const last = readFileSync(logFile, "utf8").slice(-2_000);
    throw new Error(`the measurement ended with ${String(status)}; ${relative(ROOT, logFile)} ends with:\n${last}`);
  }
  return { coverage: coverageIn(folder), tests, failures };
}

/** Reads a job's coverage, with paths from the root. */
function coverageIn(folder: string): Coverage {
  const all = JSON.parse(readFileSync(join(folder, MEASURED), "utf8")) as Coverage;
  return Object.fromEntries(Object.values(all).map((source) => [relative(ROOT, resolve(ROOT, source.path)), source]));
}

/**
 * Deletes the instrumented build of an earlier run if any source has changed, because its counters are numbered over
 * all sources. Reusing it saves a minute.
 */
function forgetOtherSources(): void {
  const hash = createHash("sha256");
  const sources = readdirSync(join(ROOT, "contracts"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".sol"))
    .map((file) => `contracts/${file}`);
  for (const file of [
    ".solcover.js",
    "hardhat.config.ts",
    "tools/compiler/settings.ts",
    "package-lock.json",
    ...sources.sort(),
  ]) {
    hash.update(`${file}\n`).update(readFileSync(join(ROOT, file)));
  }
  const fingerprint = hash.digest("hex");
  if (existsSync(FINGERPRINT) && readFileSync(FINGERPRINT, "utf8") === fingerprint) return;
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(FINGERPRINT, fingerprint);
}

/** The part of solidity-coverage's API that writes its reports; the package has no types. */
interface Reports {
  readonly coverage: { data: Coverage };
  report(): Promise<void>;
}

async function writeReports(coverage: Coverage): Promise<void> {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const Api = require("solidity-coverage/api") as new (options: object) => Reports;
  const api = new Api({
    cwd: ROOT,
    istanbulFolder: join(ROOT, "coverage"),
    istanbulReporter: ["html", "lcov"],
    silent: true,
  });
  api.coverage.data = Object.fromEntries(Object.entries(coverage).map(([source, one]) => [join(ROOT, source), one]));
  await api.report();
}

function shown({ source, function: name, text, way }: Gap): string {
  return `contracts/${source}, ${name}: ${text}${way === undefined ? "" : `, ${way}`}`;
}

async function main(): Promise<void> {
  const started = performance.now();
  const seconds = (): number => Math.round((performance.now() - started) / 1_000);
  const { MODULE, JOBS = "2" } = process.env;
  const jobs = Number(JOBS);
  if (!Number.isSafeInteger(jobs) || jobs < 1) throw new RangeError(`JOBS is ${JOBS}: it is a number of processes`);
  if (MODULE !== undefined && !modulesOf(ROOT).includes(MODULE)) {
    throw new RangeError(`MODULE is ${MODULE}: there are ${modulesOf(ROOT).join(", ")}`);
  }
  const ofModule = (path: string): boolean => MODULE === undefined || path.startsWith(`${MODULE}/`);

  forgetOtherSources();
  const files = testsOf(ROOT).filter((file) => ofModule(file.replace(/^test\//, "")));
  console.log(`${files.length} test files, in ${jobs} processes: each compiles the instrumented contracts first`);
  let done = 0;
  const report = (line: string): void => console.log(`${++done}/${files.length} (${seconds()} s) ${line}`);
  const shards = await Promise.all(dealt(files, jobs).map((shard, number) => runShard(number, shard, report)));
  const tests = shards.reduce((sum, shard) => sum + shard.tests, 0);
  const failures = shards.flatMap((shard) => shard.failures);
  for (const { title, error } of failures) console.error(`failed: ${title}\n${error}`);

  const whole = merged(shards.map(({ coverage }) => coverage));
  await writeReports(whole);
  const coverage = Object.fromEntries(
    Object.entries(whole).filter(([source]) => ofModule(source.replace(/^contracts\//, ""))),
  );
  const textOf = (source: string): string => readFileSync(join(ROOT, source), "utf8");
  const reasons = UNREACHED.filter(({ source }) => ofModule(source));
  const { explained, unexplained, closed } = compared(gapsOf(coverage, textOf), reasons);
  const snapshot = snapshotOf(byContract(coverage), explained);

  console.log(`\n${tables(snapshot)}\n`);
  for (const gap of unexplained) console.error(`not covered, and no reason in unreached.ts: ${shown(gap)}`);
  for (const gap of closed) console.error(`in unreached.ts, but covered or gone: ${shown(gap)}`);
  const below = (["lines", "branches"] as const).filter((what) => percent(snapshot.total[what]) < LEAST[what]);
  for (const what of below) console.error(`${what}: ${percent(snapshot.total[what])} %, below ${LEAST[what]} %`);
  console.log(`${tests} tests in ${seconds()} s; coverage/index.html shows every line`);

  const bad = failures.length + unexplained.length + closed.length + below.length > 0;
  if (bad) process.exitCode = 1;
  if (bad || MODULE !== undefined) return;
  writeFileSync(SNAPSHOT, `${JSON.stringify(snapshot, undefined, 2)}\n`);
  const document = documented(readFileSync(DOCUMENT, "utf8"), snapshot);
  writeFileSync(DOCUMENT, await format(document, { ...(await resolveConfig(DOCUMENT)), parser: "markdown" }));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
