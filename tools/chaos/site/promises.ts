import { isDeepStrictEqual } from "node:util";

interface Promised {
  readonly what: string;
  readonly read: () => Promise<unknown>;
  readonly expected: unknown;
}

/**
 * Tracks the guarantees ("promises") that services have given to their users. Each one has a query that checks whether
 * the service honored it.
 */
export class Promises {
  /** Number of recorded guarantees, by kind. */
  readonly made = new Map<string, number>();
  private readonly open = new Set<Promised>();

  /** Records a guarantee. It counts as honored if `read` returns `expected` after fault injection has ended. */
  add<Value>(kind: string, subject: string, expected: Value, read: () => Promise<Value>): void {
    this.made.set(kind, (this.made.get(kind) ?? 0) + 1);
    this.open.add({ what: `${kind} ${subject}`, read, expected });
  }

  /**
   * Checks every guarantee that has not yet been found honored, and returns a description of each one that still fails.
   */
  async broken(): Promise<readonly string[]> {
    const problems: string[] = [];
    for (const promised of this.open) {
      const { what, read, expected } = promised;
      const found = await read().catch((error: unknown) => error);
      if (isDeepStrictEqual(found, expected)) this.open.delete(promised);
      else problems.push(`${what}: found [${String(found)}], expected [${String(expected)}]`);
    }
    return problems;
  }

  /**
   * Returns a problem for each of `kinds` for which no guarantee was recorded. Without this check, a service that never
   * served a request would pass.
   */
  missing(kinds: readonly string[]): readonly string[] {
    return kinds.filter((kind) => !this.made.has(kind)).map((kind) => `no ${kind} was acknowledged`);
  }
}
