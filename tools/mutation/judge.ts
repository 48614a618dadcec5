import { compile, type Codes } from "./compiler";
import { EQUIVALENT } from "./equivalent";
import type { Mutant } from "./operators";
import { TARGETS, type Target } from "./targets";
import type { TestRun } from "./testRun";

export type Verdict = "killed" | "survived" | "equivalent" | "stillborn";

/** Number of the latest killers that are tried before whole files. */
const RECENT_KILLERS = 6;

/** A file's tests, or some of them, on a target's contracts. */
interface Trial {
  readonly target: Target;
  readonly file: string;
  readonly titles?: readonly string[];
}

/** Judges the mutants of one source. They come by line, so the test that killed the last one often kills the next. */
export class Judge {
  readonly #run: TestRun;
  /** Whole files, and single tests; in both, the latest killer comes first. */
  #files: readonly Trial[];
  #killers: readonly Trial[] = [];
  readonly #originals = new Map<Target, Codes>();
  readonly #passes = new Map<string, boolean>();

  constructor(source: string, run: TestRun) {
    this.#run = run;
    this.#files = TARGETS.filter(({ sources }) => sources.includes(source)).flatMap((target) =>
      target.tests.map((file) => ({ target, file })),
    );
  }

  /**
   * @param hasSurvived Whether the mutant is recorded as a survivor: then a reason for its equivalence needs no new run.
   * @throws if a file fails without any mutant.
   */
  async verdictOf(mutant: Mutant, hasSurvived: boolean): Promise<Verdict> {
    const { source, before, after } = mutant;
    const compiled = new Map<Target, Codes>();
    const isEquivalent = EQUIVALENT[source]?.some((each) => each[0] === before && each[1] === after) === true;
    if (isEquivalent && hasSurvived) return "equivalent";
    for (const trial of this.#trials(isEquivalent)) {
      const codes = compiled.get(trial.target) ?? compile(trial.target, mutant);
      if (codes === undefined) return "stillborn";
      compiled.set(trial.target, codes);
      const failure = await this.#run(codes, trial.file, trial.titles);
      if (failure !== undefined && (await this.#confirm(trial, failure.title))) return "killed";
    }
    return isEquivalent ? "equivalent" : "survived";
  }

  /** Orders the tests by promise. Models are slow: they come last, and not for a mutant that is known to pass. */
  #trials(isEquivalent: boolean): readonly Trial[] {
    const recent = this.#files.flatMap((whole) => {
      const titles = this.#killers.slice(1).flatMap((each) => (each.file === whole.file ? (each.titles ?? []) : []));
      return titles.length === 0 ? [] : [{ ...whole, titles }];
    });
    const models = isEquivalent ? [] : this.#files.filter(isModel);
    return [...this.#killers.slice(0, 1), ...recent, ...this.#files.filter((each) => !isModel(each)), ...models];
  }

  /** Tells whether the same tests pass without the mutant, and if so moves them to the front. */
  async #confirm(trial: Trial, title: string): Promise<boolean> {
    const key = JSON.stringify(trial);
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
    if (isModel(trial)) return true;
    const others = this.#killers.filter(({ titles }) => titles?.[0] !== title);
    this.#killers = [{ ...trial, titles: [title] }, ...others].slice(0, RECENT_KILLERS);
    this.#files = [...this.#files].sort((a, b) => Number(b.file === trial.file) - Number(a.file === trial.file));
    return true;
  }
}

const isModel = ({ file }: Trial): boolean => file.startsWith("test/e2e/");
