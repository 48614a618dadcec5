import { isDeepStrictEqual } from "node:util";

interface Promised {
  readonly what: string;
  readonly read: () => Promise<unknown>;
  readonly expected: unknown;
}

/** The promises that services have made to their users, each with a reading that shows if it was kept. */
export class Promises {
  /** Number of promises by kind. */
  readonly made = new Map<string, number>();
  private readonly open = new Set<Promised>();

  /** Records a promise. It is kept if `read` gives `expected` after the disturbances. */
  add<Value>(kind: string, subject: string, expected: Value, read: () => Promise<Value>): void {
    this.made.set(kind, (this.made.get(kind) ?? 0) + 1);
    this.open.add({ what: `${kind} ${subject}`, read, expected });
  }

  /** Reads the promises that were not found kept before, and returns those that still are not. */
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

  /** Returns a problem for each of these kinds without a promise: a service that serves nobody breaks none. */
  missing(kinds: readonly string[]): readonly string[] {
    return kinds.filter((kind) => !this.made.has(kind)).map((kind) => `no ${kind} was acknowledged`);
  }
}
