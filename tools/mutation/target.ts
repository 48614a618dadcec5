/** Sources to mutate, the contracts that contain them, and the tests, one of which must fail. */
export interface Target {
  /** Paths under `contracts/`. */
  readonly sources: readonly string[];
  /** Contracts with their files under `contracts/`. */
  readonly contracts: Readonly<Record<string, string>>;
  /** Test files, quick ones first. */
  readonly tests: readonly string[];
  /** Set if the contracts compile, or their tests pass, only with the optimizer, which triples the time to compile. */
  readonly optimized?: true;
}

/** A mutant that behaves exactly as the contract does: the trimmed line before and after, and the reason. */
export type Equivalent = readonly [before: string, after: string, reason: string];
