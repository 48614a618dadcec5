import { readArguments } from "../arguments";
import { Judge } from "./judge";
import { moduleOf } from "../modules";
import { MODULES, SOURCES, load, save, summary, triedOf } from "./record";
import { prepareTests, type TestRun } from "./testRun";

// Entry point of `npm run mutation`. Mutants exist only in memory, and only the results file is written to disk.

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
    if (verdict === "survived") results = { ...results, survivors: [...survivors, index] };
    else results = { ...results, survivors, [verdict]: results[verdict] + 1 };
    save(source, results);
    const progress = `${index + 1}/${mutants.length} (${Math.round(process.uptime())} s)`;
    console.log(`${progress} ${verdict} ${source}:${mutant.line} ${mutant.before} → ${mutant.after}`);
  }
  return results.survivors.length;
}

async function main(): Promise<void> {
  const { subjects, options } = readArguments({ fresh: false }, [...MODULES, ...SOURCES]);
  const named = subjects.flatMap((name) => SOURCES.filter((source) => [source, moduleOf(source)].includes(name)));
  const run = await prepareTests();
  for (const source of subjects.length === 0 ? SOURCES : named) {
    if ((await mutate(source, options.fresh, run)) > 0) process.exitCode = 1;
  }
  console.table(Object.fromEntries(summary().map(({ module, ...counts }) => [module, counts])));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
