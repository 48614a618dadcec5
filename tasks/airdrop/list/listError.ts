/** A problem of a recipient list. Line numbers start at 1. */
export interface BadLine {
  readonly line: number;
  readonly reason: string;
}

const MAX_LINES = 20;
/** With the text around it, a list of problems stays below 2 kB. */
const MAX_CHARACTERS = 1_700;
/** A list is read no further once it has this many problems. */
const MAX_PROBLEMS = 1_000;

function describe(problems: readonly BadLine[]): string {
  const shown = problems.slice(0, MAX_LINES).map(({ line, reason }) => `  line ${line}: ${reason}`);
  while (shown.length > 1 && shown.join("\n").length > MAX_CHARACTERS) shown.pop();
  const atLeast = problems.length === MAX_PROBLEMS ? "at least " : "";
  const more = problems.length > shown.length ? [`  and ${atLeast}${problems.length - shown.length} more`] : [];
  return [...shown, ...more].join("\n");
}

/** A recipient list cannot be used. The message lists the first of its problems. */
export class ListError extends Error {
  override readonly name = "ListError";

  constructor(readonly problems: readonly BadLine[]) {
    super(describe(problems));
  }
}

export const listError = (line: number, reason: string): ListError => new ListError([{ line, reason }]);

/** Collects the problems of a list. */
export class Problems {
  private readonly found: BadLine[] = [];

  /** @throws ListError once there are too many. */
  add(problem: BadLine): void {
    if (this.found.push(problem) === MAX_PROBLEMS) this.throwIfAny();
  }

  throwIfAny(): void {
    if (this.found.length > 0) throw new ListError(this.found.sort((one, other) => one.line - other.line));
  }
}
