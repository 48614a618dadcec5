import { compile, type Codes } from "./compiler";
import { EQUIVALENT } from "./equivalent";
import type { Mutant } from "./operators";
import { traceReach, type Reaching } from "./reach";
import type { Target } from "./target";
import { TARGETS } from "./targets";
import type { TestRun } from "./testRun";

/** A runaway mutant is killed by exhausting the memory, and its test is still running, so the process must end. */
export type Verdict = "killed" | "runaway" | "survived" | "equivalent" | "stillborn";

/** Number of tests that are tried before whole test files are run. They are the ones most likely to kill the mutant. */
const FAVOURITES = 6;

/** The growth of memory during one test run that shows an endless loop. Hardhat records every step of a call. */
const RUNAWAY_BYTES = 4e9;
const MEMORY_POLL_MS = 500;

/** One test run against a target's contracts: either a whole test file, or only its tests listed in `titles`. */
interface Trial {
  readonly target: Target;
  readonly file: string;
  readonly titles?: readonly string[];
}

/**
 * Runs tests against the mutants of one source file and classifies each mutant. Mutants are processed in line order, so
 * the test that killed the previous mutant often kills the next one too.
 */
export class Judge {
  readonly #source: string;
  readonly #run: TestRun;
  /**
   * The test files to run. This list and `#killers`, which holds test titles, are both ordered with the one that most
   * recently killed a mutant first.
   */
  #files: readonly Trial[];
  #killers: readonly string[] = [];
  #reaching?: (line: number) => readonly Reaching[];
  readonly #originals = new Map<Target, Codes>();
  readonly #passes = new Map<string, boolean>();

  constructor(source: string, run: TestRun) {
    this.#source = source;
    this.#run = run;
    this.#files = TARGETS.filter(({ sources }) => sources.includes(source)).flatMap((target) =>
      target.tests.map((file) => ({ target, file })),
    );
  }

  /**
   * Tests a mutant and returns its verdict.
   * @param hasSurvived True if the mutant survived an earlier run. If it has since been listed as equivalent, it is not
   * tested again.
   * @throws If a test file fails even without a mutant.
   */
  async verdictOf(mutant: Mutant, hasSurvived: boolean): Promise<Verdict> {
    const { source, before, after } = mutant;
    const compiled = new Map<Target, Codes>();
    const isEquivalent = EQUIVALENT[source]?.some((each) => each[0] === before && each[1] === after) === true;
    if (isEquivalent && hasSurvived) return "equivalent";
    // Model-based tests are slow, so they run last and are skipped for mutants listed as equivalent.
    for (const trial of [...(await this.#trials(mutant.line)), ...(isEquivalent ? [] : this.#files.filter(isModel))]) {
      const codes = compiled.get(trial.target) ?? compile(trial.target, mutant);
      if (codes === undefined) return "stillborn";
      compiled.set(trial.target, codes);
      const failure = await unlessRunaway(this.#run(codes, trial.file, trial.titles));
      if (failure === "runaway") return failure;
      if (failure !== undefined && (await this.#confirm(trial, failure.title))) return "killed";
    }
    return isEquivalent ? "equivalent" : "survived";
  }

  /**
   * Returns the test runs for a mutated line, starting with the individual tests most likely to kill the mutant. The
   * files of all tests that reach the line follow in full, because a shared fixture executes in only one test but
   * affects all of them.
   */
  async #trials(line: number): Promise<readonly Trial[]> {
    const files = this.#files.filter((each) => !isModel(each));
    this.#reaching ??= await traceReach(this.#source, files, this.#run);
    const reaching = this.#reaching(line);
    if (reaching.length === 0) return files;
    const killers = this.#killers.flatMap((title) => reaching.filter((test) => test.title === title));
    const favourites = [...new Set([...killers.slice(0, 1), ...reaching.slice(0, 2), ...killers])].slice(0, FAVOURITES);
    const byFile = (tests: readonly Reaching[]): Trial[] =>
      files
        .map((whole) => ({ ...whole, titles: tests.flatMap(({ file, title }) => (file === whole.file ? title : [])) }))
        .filter(({ titles }) => titles.length > 0);
    const wholes = byFile(reaching).map(({ target, file }) => ({ target, file }));
    return [...byFile(favourites.slice(0, 1)), ...byFile(favourites.slice(1)), ...wholes];
  }

  /**
   * Returns true if the same tests pass without the mutant, which confirms that the mutant caused the failure. In that
   * case, the failing test and its file are tried first for later mutants.
   */
  async #confirm(trial: Trial, title: string): Promise<boolean> {
    const key = JSON.stringify([trial.target.contracts, trial.file, [...(trial.titles ?? [])].sort()]);
    if (!this.#passes.has(key)) {
      const codes = this.#originals.get(trial.target) ?? compile(trial.target);
      if (codes === undefined) {
        throw new Error(
          `${trial.target.sources.join()}: the unmodified source does not compile. Fix it before running mutation ` +
            "tests",
        );
      }
      this.#originals.set(trial.target, codes);
      const failure = await this.#run(codes, trial.file, trial.titles);
      if (failure !== undefined && trial.titles === undefined) {
        throw new Error(`fails without a mutant; does it need "optimized"? ${failure.title}: ${failure.message}`);
      }
      this.#passes.set(key, failure === undefined);
    }
    if (this.#passes.get(key) === false) return false;
    this.#killers = [...new Set([title, ...this.#killers])];
    this.#files = [...this.#files].sort((a, b) => Number(b.file === trial.file) - Number(a.file === trial.file));
    return true;
  }
}

/** Returns the result of a test run, or "runaway" as soon as that run has taken too much memory. */
function unlessRunaway<Result>(run: Promise<Result>): Promise<Result | "runaway"> {
  const limit = process.memoryUsage.rss() + RUNAWAY_BYTES;
  return new Promise((resolve, reject) => {
    const timer = setInterval(() => {
      if (process.memoryUsage.rss() > limit) resolve("runaway");
    }, MEMORY_POLL_MS);
    run.then(resolve, reject).finally(() => clearInterval(timer));
  });
}

const isModel = ({ file }: Trial): boolean => file.startsWith("test/e2e/");
