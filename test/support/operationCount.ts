/** Number of operations that a random test runs: a fifth of them; all with `--deep` (`DEEP=1`), as in the hosted workflow. */
export const operationCount = (all: number): number => (process.env.DEEP === "1" ? all : Math.ceil(all / 5));

/** Seeds that a random test runs with: the first one, if a single run reaches every state; all with `DEEP=1`. */
export const seedsOf = <Seed>(all: readonly Seed[]): readonly Seed[] =>
  process.env.DEEP === "1" ? all : all.slice(0, 1);

/**
 * Repeats a random operation as often as `operationCount` says, and then until the test has reached everything that it
 * wants to, at most `all` times: what it reaches may depend on the chain's clock.
 */
export async function repeatOperations(
  all: number,
  operation: () => Promise<void>,
  hasReachedAll: () => boolean,
): Promise<void> {
  const min = operationCount(all);
  for (let count = 0; count < min || (count < all && !hasReachedAll()); count++) await operation();
}
