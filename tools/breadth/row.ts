/** What one run of a feature has cost. */
export interface Cost {
  /** The requests to a chain or a server. */
  readonly requests?: number;
  readonly cpuMs: number;
  /** The peak resident memory of its process. If the benchmark ran it itself, only the increase counts. */
  readonly peakMegabytes: number;
  /** The most CPU time that passed between two turns of a server's event loop. */
  readonly longestStepMs?: number;
  /** The cost as a multiple of a reference's in the same run, which the row's name states. */
  readonly ratio?: number;
}

export interface Row {
  readonly name: string;
  /** The tasks, SDK functions and routes that it runs. */
  readonly covers?: readonly string[];
  /** At ten times the size, a flat row may cost twice as much, and a linear one twelve times. */
  readonly growth: "flat" | "linear";
  /** The most that it may cost at the larger size. */
  readonly budget?: Partial<Cost>;
}

export interface Result extends Row {
  readonly fixture: string;
  /** At the usual size, and at ten times that. */
  readonly outcomes: (Cost | { readonly error: string })[];
}

export interface Run {
  readonly size: number;
  readonly seed: number;
  /** Runs `work`, and records what it returns or throws as the row's outcome at this size. */
  measure(row: Row, work: () => Promise<Cost>): Promise<void>;
}

/** Data that several rows share. */
export interface Fixture {
  readonly usual: number;
  readonly unit: string;
  readonly run: (run: Run) => Promise<void>;
}
