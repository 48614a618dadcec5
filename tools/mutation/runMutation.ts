import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { reset } from "@nomicfoundation/hardhat-network-helpers";
import { artifacts, network } from "hardhat";
import Mocha from "mocha";
import { generator } from "../../test/support/random";
import { handMadeOf } from "./byHand";
import { compile } from "./compiler";
import { EQUIVALENT } from "./equivalent";
import { mutantsOf, type Mutant } from "./operators";
import { TARGETS, type Target } from "./targets";
import { readArguments } from "../arguments";

/**
 * Mutation testing of the contracts that hold value: for each mutant, a test must fail. Mutants exist only in this
 * process; only the report is written. `README.md` explains the arguments.
 */
const MODULES = [...new Set(TARGETS.map(({ module }) => module))];
const { subjects, options } = readArguments({ mutants: 120, seed: 1, after: 0, again: false }, MODULES);
const { mutants: COUNT, seed: SEED, after: AFTER, again: AGAIN } = options;
/** Timeout of a test, long enough that a slow machine does not kill a mutant. */
const TIMEOUT = 1_800_000;
const ROOT = resolve(__dirname, "../..");
const REPORT = join(ROOT, "tools/bench/results/mutation.json");

interface Job {
  /** Targets whose contracts include the source. */
  readonly targets: readonly Target[];
  readonly mutant: Mutant;
}

type Verdict = "killed" | "survived" | "equivalent" | "stillborn";

function shuffled<Item>(items: readonly Item[], below: (below: number) => number): Item[] {
  const order = [...items];
  for (let last = order.length - 1; last > 0; --last) {
    const other = below(last + 1);
    [order[last], order[other]] = [order[other] as Item, order[last] as Item];
  }
  return order;
}

/** Makes tests deploy the code in `codes` instead of the build's; the returned function undoes that. */
function replaceCode(codes: ReadonlyMap<string, string>): () => void {
  const original = artifacts.readArtifact.bind(artifacts);
  artifacts.readArtifact = async (name) => {
    const artifact = await original(name);
    const code = codes.get(artifact.contractName);
    return code === undefined ? artifact : { ...artifact, bytecode: code };
  };
  return () => {
    artifacts.readArtifact = original;
  };
}

/** Runs a test file up to its first failure, with `codes` in place of the build's code. */
async function firstFailure(codes: ReadonlyMap<string, string>, file: string): Promise<string | undefined> {
  const restore = replaceCode(codes);
  try {
    await reset();
    return await run(join(ROOT, file));
  } finally {
    restore();
  }
}

async function run(file: string): Promise<string | undefined> {
  const mocha = new Mocha({ bail: true, timeout: TIMEOUT, reporter: class {} as unknown as string });
  Reflect.deleteProperty(require.cache, file);
  mocha.addFile(file);
  return new Promise((done) => {
    let failed: string | undefined;
    const runner = mocha.run(() => {
      mocha.dispose();
      done(failed);
    });
    runner.on("fail", (test, error: Error) => (failed ??= `${test.fullTitle()}: ${error.message.split("\n")[0]}`));
  });
}

interface Trial {
  readonly target: Target;
  readonly file: string;
}

/** Tests that killed earlier mutants; they are tried first for mutants of nearby lines. */
const kills: { readonly source: string; readonly line: number; readonly file: string }[] = [];

/** Sorts the tests: the most promising first, slow models last. */
function trialsOf({ targets, mutant: { source, line } }: Job): readonly Trial[] {
  const distance = ({ file }: Trial): number =>
    Math.min(
      Number.MAX_SAFE_INTEGER,
      ...kills.filter((kill) => kill.source === source && kill.file === file).map((kill) => Math.abs(kill.line - line)),
    );
  const isModel = ({ file }: Trial): number => (/model/i.test(file) ? 1 : 0);
  return targets
    .flatMap((target) => target.tests.map((file) => ({ target, file })))
    .sort((a, b) => isModel(a) - isModel(b) || distance(a) - distance(b));
}

async function judge(job: Job): Promise<{ readonly verdict: Verdict; readonly by?: string }> {
  const { source, line, text } = job.mutant;
  const compiled = new Map<Target, ReadonlyMap<string, string>>();
  for (const { target, file } of trialsOf(job)) {
    const codes = compiled.get(target) ?? compile(target.contracts, source, text);
    if (codes === undefined) return { verdict: "stillborn" };
    compiled.set(target, codes);
    const by = await firstFailure(codes, file);
    if (by === undefined) continue;
    kills.push({ source, line, file });
    return { verdict: "killed", by };
  }
  return { verdict: reasonFor(job.mutant) === undefined ? "survived" : "equivalent" };
}

/** Checks that the tests pass for the unmutated contracts compiled in the same way. */
async function requirePassing(targets: readonly Target[]): Promise<void> {
  const passed = new Set<string>();
  for (const { contracts, tests } of targets) {
    const codes = compile(contracts) ?? new Map<string, string>();
    for (const file of tests) {
      const subject = `${Object.keys(contracts).join()} ${file}`;
      const failed = passed.has(subject) ? undefined : await firstFailure(codes, file);
      if (failed !== undefined) throw new Error(`fails without any mutant: ${failed}`);
      passed.add(subject);
    }
  }
}

function reasonFor(mutant: Mutant): string | undefined {
  return EQUIVALENT.find(
    ({ source, before, after }) => source === mutant.source && before === mutant.before && after === mutant.after,
  )?.reason;
}

type Shown = Omit<Mutant, "text">;

/** Results of a module. */
interface ModuleReport {
  readonly seed: number;
  /** Number of all possible mutants. */
  readonly known: number;
  /** Number of tested mutants that compiled; each was killed, survived or is equivalent. */
  readonly tried: number;
  readonly killed: number;
  readonly survived: number;
  readonly equivalent: number;
  readonly stillborn: number;
  readonly survivors: readonly Shown[];
  readonly equivalents: readonly (Shown & { readonly reason: string })[];
}

const NOTHING = { tried: 0, killed: 0, survived: 0, equivalent: 0, stillborn: 0, survivors: [], equivalents: [] };

function counted(report: ModuleReport, mutant: Mutant, verdict: Verdict): ModuleReport {
  const { source, line, rule, before, after } = mutant;
  const shown = { source, line, rule, before, after };
  return {
    ...report,
    tried: report.tried + (verdict === "stillborn" ? 0 : 1),
    [verdict]: report[verdict] + 1,
    survivors: verdict === "survived" ? [...report.survivors, shown] : report.survivors,
    equivalents:
      verdict === "equivalent"
        ? [...report.equivalents, { ...shown, reason: reasonFor(mutant) ?? "" }]
        : report.equivalents,
  };
}

const isOf =
  (mutant: Mutant) =>
  ({ source, line, before, after }: Shown): boolean =>
    source === mutant.source && line === mutant.line && before === mutant.before && after === mutant.after;

function withoutSurvivor(report: ModuleReport, mutant: Mutant): ModuleReport {
  const survivors = report.survivors.filter((survivor) => !isOf(mutant)(survivor));
  const gone = report.survivors.length - survivors.length;
  return { ...report, tried: report.tried - gone, survived: report.survived - gone, survivors };
}

/** Returns a module's mutants in the order in which they are tested. */
function jobsOf(targets: readonly Target[]): readonly Job[] {
  const all = [...new Set(targets.flatMap(({ sources }) => sources))];
  const jobs = (make: typeof mutantsOf): readonly Job[] =>
    all.flatMap((source) =>
      make(source, readFileSync(join(ROOT, "contracts", source), "utf8")).map((mutant) => ({
        targets: targets.filter(({ sources }) => sources.includes(source)),
        mutant,
      })),
    );
  return [...jobs(handMadeOf), ...shuffled(jobs(mutantsOf), generator(SEED))];
}

async function tryModule(module: string): Promise<void> {
  const targets = TARGETS.filter((target) => target.module === module);
  const known = jobsOf(targets);
  const earlier = AFTER > 0 || AGAIN ? reports()[module] : undefined;
  if (earlier === undefined) await requirePassing(targets);
  console.log(`${module}: ${known.length} mutants known (seed ${SEED})`);

  const started = performance.now();
  let report: ModuleReport = { ...NOTHING, ...earlier, seed: SEED, known: known.length };
  const jobs = AGAIN
    ? known.filter(({ mutant }) => report.survivors.some(isOf(mutant)))
    : known.slice(AFTER, AFTER + COUNT);
  for (const [index, job] of jobs.entries()) {
    const { mutant } = job;
    const { verdict, by } = await judge(job);
    report = counted(AGAIN ? withoutSurvivor(report, mutant) : report, mutant, verdict);
    // Saved after each mutant, so that an interrupted run keeps its results.
    writeFileSync(REPORT, `${JSON.stringify({ ...reports(), [module]: report }, undefined, 2)}\n`);
    const { source, line, before, after } = mutant;
    console.log(`${index + 1} ${verdict} ${source}:${line} ${before} → ${after}${by === undefined ? "" : ` (${by})`}`);
  }
  const perMinute = Math.round((jobs.length * 60_000) / (performance.now() - started));
  const { tried, killed, survived, equivalent, stillborn } = report;
  console.log(
    `${module}: ${tried} mutants, ${killed} killed, ${survived} survived, ${equivalent} equivalent; ` +
      `${stillborn} more did not compile; ${perMinute} a minute`,
  );
  if (survived > 0) process.exitCode = 1;
}

function reports(): Readonly<Record<string, ModuleReport>> {
  return existsSync(REPORT) ? (JSON.parse(readFileSync(REPORT, "utf8")) as Record<string, ModuleReport>) : {};
}

async function main(): Promise<void> {
  // Without one step of the optimizer, contracts may exceed the size limit.
  Object.assign(network.config, { allowUnlimitedContractSize: true });
  for (const module of subjects.length > 0 ? subjects : MODULES) await tryModule(module);
}

if (require.main === module) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
}
