import { compile, type Codes } from "./compiler";
import { EQUIVALENT } from "./equivalent";
import type { Mutant } from "./operators";
import { traceReach, type Reaching } from "./reach";
import type { Target } from "./target";
import { TARGETS } from "./targets";
import type { TestRun } from "./testRun";

export type Verdict = "killed" | "survived" | "equivalent" | "stillborn";

/** Number of the most promising tests, which are tried before whole files. */
const FAVOURITES = 6;

/** A file's tests, or some of them, on a target's contracts. */
interface Trial {
  readonly target: Target;
  readonly file: string;
  readonly titles?: readonly string[];
}

/** Judges the mutants of one source. They come by line, so the test that killed the last one often kills the next. */
export class Judge {
  readonly #source: string;
  readonly #run: TestRun;
  /** Whole files, and titles of tests; in both, the latest killer comes first. */
  #files: readonly Trial[];
  #killers: readonly string[] = [];
  #reaching?: (line: number) => readonly Reaching[];
  readonly #originals = new Map<Target, Codes>();
  readonly #passes = new Map<string, boolean>();

  constructor(source: string, run: TestRun) {
    [this.#source, this.#run] = [source, run];
    this.#files = TARGETS.filter(({ sources }) => sources.includes(source)).flatMap((target) =>
      target.tests.map((file) => ({ target, file })),
    );
  }

  /**
   * @param hasSurvived True if the mutant is recorded as a survivor: then a reason for its equivalence needs no new run.
   * @throws if a file fails without any mutant.
   */
  async verdictOf(mutant: Mutant, hasSurvived: boolean): Promise<Verdict> {
    const { source, before, after } = mutant;
    const compiled = new Map<Target, Codes>();
    const isEquivalent = EQUIVALENT[source]?.some((each) => each[0] === before && each[1] === after) === true;
    if (isEquivalent && hasSurvived) return "equivalent";
    // Models are slow: they come last, and not for a mutant that is known to pass.
    for (const trial of [...(await this.#trials(mutant.line)), ...(isEquivalent ? [] : this.#files.filter(isModel))]) {
      const codes = compiled.get(trial.target) ?? compile(trial.target, mutant);
      if (codes === undefined) return "stillborn";
      compiled.set(trial.target, codes);
      const failure = await this.#run(codes, trial.file, trial.titles);
      if (failure !== undefined && (await this.#confirm(trial, failure.title))) return "killed";
    }
    return isEquivalent ? "equivalent" : "survived";
  }

  /** Orders the tests that reach a line by promise. Their files follow whole, as a fixture runs in one test for all. */
  async #trials(line: number): Promise<readonly Trial[]> {
    const files = this.#files.filter((each) => !isModel(each));
    const reaching = (this.#reaching ??= await traceReach(this.#source, files, this.#run))(line);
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

  /** Tells whether the same tests pass without the mutant, and if so moves them to the front. */
  async #confirm(trial: Trial, title: string): Promise<boolean> {
    const key = JSON.stringify([trial.target.contracts, trial.file, [...(trial.titles ?? [])].sort()]);
    if (!this.#passes.has(key)) {
      const codes = this.#originals.get(trial.target) ?? compile(trial.target);
      if (codes === undefined) throw new Error(`${trial.target.sources.join()}: does not compile without a mutant`);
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

const isModel = ({ file }: Trial): boolean => file.startsWith("test/e2e/");
