import { spawnSync } from "node:child_process";
import { readArguments } from "../arguments";
import { TEST_ENVIRONMENT } from "../testWorkers";
import { Judge } from "./judge";
import { moduleOf } from "../modules";
import { MODULES, SOURCES, load, save, summary, triedOf } from "./record";
import { prepareTests, type TestRun } from "./testRun";

// Entry point of `npm run mutation`. Mutants exist only in memory, and only the results file is written to disk.

/**
 * The environment variable that marks the process which tests one source file. Its value is the index of the first
 * mutant that this process may test.
 */
const FIRST_MUTANT = "MUTATION_FIRST";
/** The exit code with which that process asks to be replaced, because it cannot stop an endless loop of a mutant. */
const CONTINUE_IN_NEW_PROCESS = 75;

/**
 * Retests a source file's surviving mutants, then tests those that have not been tried yet, both from the index
 * `first` on. Returns the number of survivors.
 */
async function mutate(source: string, fresh: boolean, first: number, run: TestRun): Promise<number> {
  const { mutants, results: earlier } = load(source, fresh);
  const judge = new Judge(source, run);
  let results = earlier;
  for (const [index, mutant] of mutants.entries()) {
    const hasSurvived = earlier.survivors.includes(index);
    if (index < first || (index < triedOf(earlier) && !hasSurvived)) continue;
    const verdict = await judge.verdictOf(mutant, hasSurvived);
    const survivors = results.survivors.filter((each) => each !== index);
    const counted = verdict === "runaway" ? "killed" : verdict;
    if (counted === "survived") results = { ...results, survivors: [...survivors, index] };
    else results = { ...results, survivors, [counted]: results[counted] + 1 };
    save(source, results);
    const progress = `${index + 1}/${mutants.length} (${Math.round(process.uptime())} s)`;
    console.log(`${progress} ${verdict} ${source}:${mutant.line} ${mutant.before} → ${mutant.after}`);
    if (verdict === "runaway") process.exit(CONTINUE_IN_NEW_PROCESS);
  }
  return results.survivors.length;
}

/**
 * Tests a source file in a process of its own, and returns true if no mutant survived. The compiler and the chain keep
 * memory for every mutant, so a single process would run out of it after a few files.
 */
function mutateInChild(source: string, fresh: boolean, first = 0): boolean {
  const triedBefore = triedOf(load(source, fresh).results);
  const args = [...process.execArgv, __filename, source, ...(fresh ? ["--fresh"] : [])];
  const env = { ...process.env, ...TEST_ENVIRONMENT, [FIRST_MUTANT]: `${first}` };
  const { status, signal } = spawnSync(process.execPath, args, { stdio: "inherit", env });
  if (signal !== null) {
    console.error(
      `The tests of ${source} ended with ${signal}, so its remaining mutants are untried. If this happens again at ` +
        "the same mutant, it crashes the chain. Make the test fail before it sends that request.",
    );
  }
  if (status !== CONTINUE_IN_NEW_PROCESS) return status === 0;
  // A process that has reached the untried mutants has retested all survivors.
  const tried = triedOf(load(source).results);
  return mutateInChild(source, false, tried > triedBefore ? tried : first);
}

async function main(): Promise<void> {
  const { subjects, options } = readArguments({ fresh: false }, [...MODULES, ...SOURCES]);
  const first = process.env[FIRST_MUTANT];
  if (first !== undefined) {
    const survivors = await mutate(subjects[0] as string, options.fresh, Number(first), await prepareTests());
    if (survivors > 0) process.exitCode = 1;
    return;
  }
  const named = subjects.flatMap((name) => SOURCES.filter((source) => [source, moduleOf(source)].includes(name)));
  for (const source of subjects.length === 0 ? SOURCES : named) {
    const { mutants, results } = load(source, options.fresh);
    const isComplete = triedOf(results) === mutants.length && results.survivors.length === 0;
    if (!isComplete && !mutateInChild(source, options.fresh)) process.exitCode = 1;
  }
  console.table(Object.fromEntries(summary().map(({ module, ...counts }) => [module, counts])));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
