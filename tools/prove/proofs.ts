import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { Detector } from "./plant";
import { run, type Output } from "./programs";
import type { Suite } from "./suites";

const PROVEN = 0;
const COUNTEREXAMPLE = 1;
/** More iterations than any loop in the proofs needs. A proof that reaches this bound fails. */
const MAX_LOOP = 40;

/**
 * The work that Z3 may spend on deciding whether a branch is reachable, in Z3's resource units. Halmos explores every
 * branch that stays undecided, so a low limit never hides a path.
 *
 * This replaces Halmos's timeout of one millisecond. On a busy machine, Z3 sometimes misses such a short timeout and
 * keeps working on the query (https://github.com/Z3Prover/z3/issues/5702).
 */
const BRANCH_RESOURCE_LIMIT = 100_000;
/** Halmos has no option for the resource limit, so this Python program sets it and then starts Halmos. */
const START_HALMOS = [
  "import runpy, z3",
  `z3.set_param("rlimit", ${BRANCH_RESOURCE_LIMIT})`,
  'runpy.run_module("halmos", run_name="__main__")',
].join("\n");
const SUITE_TIMEOUT_MS = 30 * 60_000;

const resultSchema = z.object({
  name: z.string(),
  exitcode: z.number(),
  num_bounded_loops: z.number().nullable(),
  models: z.array(z.object({ is_valid: z.boolean() })).nullable(),
});
const reportSchema = z.object({ test_results: z.record(z.string(), z.array(resultSchema)) });

function halmos(folder: string, suite: Suite, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const report = join(folder, "halmos.json");
  rmSync(report, { force: true });
  const limits = ["--loop", `${MAX_LOOP}`, "--solver-timeout-branching", "0", "--solver-timeout-assertion", "10m"];
  const options = ["--contract", suite.contract, "--json-output", report, "--no-status", ...limits, ...args];
  const { text } = run("python3", ["-c", START_HALMOS, ...options], {
    cwd: folder,
    env,
    timeout: SUITE_TIMEOUT_MS,
  });
  if (!existsSync(report)) return { text, results: [] };
  const { test_results: results } = reportSchema.parse(JSON.parse(readFileSync(report, "utf8")));
  return { text, results: Object.values(results).flat() };
}

/** Runs the proofs of a suite. A proof that times out, or that leaves a path or a loop unexplored, fails. */
export function runProofs(folder: string, suite: Suite): Output {
  const { text, results } = halmos(folder, suite, []);
  const proven = results.filter(({ exitcode, num_bounded_loops: cut }) => exitcode === PROVEN && cut === 0);
  const open = suite.properties.filter((property) => !proven.some(({ name }) => name.startsWith(`${property}(`)));
  if (open.length > 0) return { passed: false, text: `${text}\nNot proven: ${open.join(", ")}.` };
  return { passed: true, text: `${proven.length} properties are proven.` };
}

/**
 * Returns a detector that runs one proof with one bug, and requires a counterexample that Halmos marks as valid. That
 * mark rules out its approximations of arithmetic, but hashes and `ecrecover` stay abstract in every counterexample.
 * Throws unless the suite is first proven without any bug.
 */
export function proofDetector(folder: string, suite: Suite): Detector {
  const control = runProofs(folder, suite);
  if (!control.passed) throw new Error(`${control.text}\n${suite.name} fails without a planted bug.`);
  return (plant, property) => {
    const { text, results } = halmos(folder, suite, ["--function", property, "--early-exit"], { PLANT: `${plant}` });
    const result = results.find(({ name }) => name.startsWith(`${property}(`));
    const isValid = result?.models?.some((model) => model.is_valid) ?? false;
    return { passed: result?.exitcode === COUNTEREXAMPLE && isValid, text };
  };
}
