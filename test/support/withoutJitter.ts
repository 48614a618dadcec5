import { mock } from "node:test";

/** Runs a step in which every backoff has its full length. */
export async function withoutJitter<Result>(step: () => Promise<Result>): Promise<Result> {
  const random = mock.method(Math, "random", () => 0);
  return step().finally(() => random.mock.restore());
}
