import { spawnSync } from "node:child_process";
import { readArguments } from "../arguments";
import { TEST_ENVIRONMENT } from "../testWorkers";
import { Judge } from "./judge";
import { moduleOf } from "../modules";
import { MODULES, SOURCES, load, save, summary, triedOf } from "./record";
import { prepareTests, type TestRun } from "./testRun";

// Entry point of `npm run mutation`. Mutants exist only in memory, and only the results file is written to disk.

/** The environment variable that marks the process which tests one source file. */
const IS_CHILD = "MUTATION_CHILD";
/** The exit code with which that process asks to be replaced, because it cannot stop an endless loop of a mutant. */
const CONTINUE_IN_NEW_PROCESS = 75;

/**
 * Retests a source file's surviving mutants, then tests those that have not been tried yet. Returns the number of
 * survivors.
 */
async function mutate(source: string, fresh: boolean, run: TestRun): Promise<number> {
  const { mutants, results: earlier } = load(source, fresh);
  const judge = new Judge(source, run);
  let results = earlier;
  for (const [index, mutant] of mutants.entries()) {
    const hasSurvived = earlier.survivors.includes(index);
    if (index < triedOf(earlier) && !hasSurvived) continue;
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
function mutateInChild(source: string, fresh: boolean): boolean {
  const args = [...process.execArgv, __filename, source, ...(fresh ? ["--fresh"] : [])];
  const env = { ...process.env, ...TEST_ENVIRONMENT, [IS_CHILD]: "1" };
  const { status } = spawnSync(process.execPath, args, { stdio: "inherit", env });
  return status === CONTINUE_IN_NEW_PROCESS ? mutateInChild(source, false) : status === 0;
}

async function main(): Promise<void> {
  const { subjects, options } = readArguments({ fresh: false }, [...MODULES, ...SOURCES]);
  if (process.env[IS_CHILD] !== undefined) {
    if ((await mutate(subjects[0] as string, options.fresh, await prepareTests())) > 0) process.exitCode = 1;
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
