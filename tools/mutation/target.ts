/**
 * A mutation testing target: the sources to mutate, the contracts that contain them, and the tests. At least one test
 * must fail for each mutant.
 */
export interface Target {
  /** Paths under `contracts/`. */
  readonly sources: readonly string[];
  /** Maps each contract name to its file under `contracts/`. */
  readonly contracts: Readonly<Record<string, string>>;
  /** Test files, ordered with the fastest first. */
  readonly tests: readonly string[];
  /**
   * Set this if the contracts need the optimizer to compile or to pass their tests. The optimizer triples the compile
   * time.
   */
  readonly optimized?: true;
}

/** A mutant that behaves exactly as the contract does: the trimmed line before and after, and the reason. */
export type Equivalent = readonly [before: string, after: string, reason: string];
