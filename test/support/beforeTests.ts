import type { Context, RootHookObject } from "mocha";
import { existsSync, statfsSync } from "node:fs";
import { inspect } from "node:util";
import { useFastKeccak } from "../../relayer/base/fastKeccak";
import { useQuickAssertions } from "./quickAssertions";
import { useQuickEthers } from "./quickEthers";

// Loaded by each process of a parallel test run. Tests also pass without it, but slower.

/** Databases sync each commit, which takes no time in memory. */
const MEMORY = "/dev/shm";
/** More than all temporary files of the tests need at a time. */
const FREE_BYTES = 4_000_000_000;

if (process.env.TMPDIR === undefined && existsSync(MEMORY)) {
  const { bavail, bsize } = statfsSync(MEMORY);
  if (bavail * bsize > FREE_BYTES) process.env.TMPDIR = MEMORY;
}

useQuickAssertions();
useQuickEthers();

export const mochaHooks: RootHookObject = {
  beforeAll: useFastKeccak,
  /** Turns a failed test's values into text: a parallel run loses every result of a file with a `bigint` among them. */
  afterEach(this: Context) {
    const failure = this.currentTest?.err as { actual?: unknown; expected?: unknown } | undefined;
    if (failure === undefined) return;
    for (const key of ["actual", "expected"] as const) {
      if (key in failure) failure[key] = inspect(failure[key], { depth: 8, sorted: true });
    }
  },
};
