import { randomInt } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readArguments } from "../arguments";
import type { Run, RunRecord } from "../runRecord";
import { build } from "./build";
import { DEPTH, fuzzingDetector, runCampaign, type Fuzzing } from "./campaigns";
import { plantAll, plantingGaps } from "./plant";
import { PLANTS, plantsOf } from "./plants/all";
import { ROOT, installForge, installHalmos, type Output } from "./programs";
import { proofDetector, runProofs } from "./proofs";
import {
  FULL_RUNS,
  PLANTED_RECORD,
  PROOFS_RECORD,
  isCompleteRun,
  proveRunOf,
  type PlantResult,
  type ProveRun,
  type SuiteResult,
} from "./record";
import { readSuites, type Method, type Suite } from "./suites";

// Entry point of `npm run prove`. It runs the invariant campaigns and the symbolic proofs in `test/proofs`. With
// `--planted`, it checks instead that each of their properties fails when a bug is planted in the contracts. A
// run of all suites at their full size is recorded, whether it passes or fails.

const QUICK_RUNS = 32;
const FIXED_SEED = 1;

/** Runs one check, prints its result and returns whether it passed. */
function report(title: string, check: () => Output): boolean {
  const started = process.uptime();
  const { passed, text } = check();
  const seconds = Math.round(process.uptime() - started);
  console.log(`${passed ? "ok" : "FAILED"} ${title} (${seconds} s)${text === "" ? "" : `\n   ${text}`}`);
  return passed;
}

function checkContracts(method: Method, suites: readonly Suite[], fuzzing: Fuzzing): readonly SuiteResult[] {
  const folder = build(method, suites);
  return suites.map((suite) => {
    const { name, properties } = suite;
    const check = (): Output =>
      method === "symbolic" ? runProofs(folder, suite) : runCampaign(folder, suite, fuzzing);
    return { name, method, properties, passed: report(name, check) };
  });
}

function checkPlants(
  method: Method,
  suites: readonly Suite[],
  all: readonly Suite[],
  fuzzing: Fuzzing,
): readonly PlantResult[] {
  // The bugs of all suites are planted, so that selecting other suites later needs no new build.
  const plants = plantsOf(all, method);
  const sources = plantAll(plants, (file) => readFileSync(join(ROOT, file), "utf8"));
  const folder = build(method, suites, sources);
  return suites.flatMap((suite) => {
    const detect = method === "symbolic" ? proofDetector(folder, suite) : fuzzingDetector(folder, suite, fuzzing);
    return (PLANTS[suite.name] ?? []).flatMap((plant) =>
      plant.breaks.map((property) => {
        const isDetected = report(`${suite.name}: ${property}`, () => {
          const { passed, text } = detect(plants.indexOf(plant) + 1, property);
          return { passed, text: passed ? "" : `${text}\nThe property missed the bug in contracts/${plant.at}.` };
        });
        return { suite: suite.name, property, at: plant.at, passed: isDetected };
      }),
    );
  });
}

function main(): void {
  const all = readSuites(ROOT);
  const names = all.map(({ name }) => name);
  const { subjects, options } = readArguments({ quick: false, planted: false, seed: 0, runs: 0 }, names);
  const fuzzing = {
    seed: options.seed || (options.quick || options.planted ? FIXED_SEED : randomInt(1, 2 ** 32)),
    runs: options.runs || (options.quick && !options.planted ? QUICK_RUNS : FULL_RUNS),
  };
  const named = all.filter(({ name }) => subjects.length === 0 || subjects.includes(name));
  const selected = named.filter(({ method }) => !options.quick || method === "invariants");
  if (selected.length === 0) throw new Error("--quick runs only the invariant campaigns, but none is selected.");
  const gaps = options.planted ? plantingGaps(all, PLANTS) : [];
  if (gaps.length > 0) throw new Error(gaps.join("\n"));

  const methods = new Set(selected.map(({ method }) => method));
  installForge();
  if (methods.has("symbolic")) installHalmos();
  if (methods.has("invariants")) {
    console.log(`Fuzzing with --seed ${fuzzing.seed} --runs ${fuzzing.runs}, ${DEPTH} actions per run.`);
  }
  const checkSelected = <Result extends Run>(
    record: RunRecord<ProveRun<Result>>,
    check: (method: Method, suites: readonly Suite[]) => readonly Result[],
  ): ProveRun<Run> => {
    const save = record.start(ROOT);
    const suitesOf = (method: Method): readonly Suite[] => selected.filter((suite) => suite.method === method);
    const results = [...methods].flatMap((method) => check(method, suitesOf(method)));
    const run = proveRunOf(results, fuzzing);
    if (!options.quick && isCompleteRun(selected, all, fuzzing)) console.log(save(run));
    return run;
  };
  const run = options.planted
    ? checkSelected(PLANTED_RECORD, (method, suites) => checkPlants(method, suites, all, fuzzing))
    : checkSelected(PROOFS_RECORD, (method, suites) => checkContracts(method, suites, fuzzing));

  const count = (method: Method): number =>
    new Set(selected.flatMap((suite) => (suite.method === method ? suite.properties : []))).size;
  const passed = `${run.results.filter((result) => result.passed).length} of ${run.results.length}`;
  const outcome = options.planted
    ? `${passed} planted bugs were detected`
    : `${passed} suites passed, with ${count("invariants")} fuzzed and ${count("symbolic")} symbolic properties`;
  console.log(`Result: ${outcome} (${Math.round(process.uptime())} s).`);
  if (!run.passed) process.exitCode = 1;
}

try {
  main();
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
