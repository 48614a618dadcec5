/** A problem of a recipient list. Line numbers start at 1. */
export interface BadLine {
  readonly line: number;
  readonly reason: string;
}

const MAX_LINES = 20;

function describe(problems: readonly BadLine[]): string {
  const shown = problems.slice(0, MAX_LINES).map(({ line, reason }) => `  line ${line}: ${reason}`);
  const more = problems.length > MAX_LINES ? [`  and ${problems.length - MAX_LINES} more`] : [];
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
