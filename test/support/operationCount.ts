/** True in a full run, which `.ci/full` and `npm run test:e2e -- --deep` select by setting `DEEP=1`. */
const IS_FULL_RUN = process.env.DEEP === "1";

/** Returns the size of a test's loop or input: `full` in a full run, and the cheaper `short` in any other. */
export const scaled = <Size>(short: Size, full: Size): Size => (IS_FULL_RUN ? full : short);

/** Returns the number of operations that a random test runs: all of them in a full run, and otherwise a fifth. */
export const operationCount = (all: number): number => scaled(Math.ceil(all / 5), all);

/** Returns the seeds that a random test runs with, if a single run reaches every state: all, or only the first. */
export const seedsOf = <Seed>(all: readonly Seed[]): readonly Seed[] => scaled(all.slice(0, 1), all);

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
