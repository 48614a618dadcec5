import type { Context, RootHookObject } from "mocha";
import { existsSync, statfsSync } from "node:fs";
import { join, sep } from "node:path";
import { inspect } from "node:util";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { randomUUID } from "node:crypto";
import { temporaryFolder } from "./temporaryFolder";

// Loaded by each process of a parallel test run. Tests also pass without it, but slower.

/** Databases sync each commit, which takes no time in memory. */
const MEMORY = "/dev/shm";
/** More than all temporary files of the tests need at a time. */
const FREE_BYTES = 4_000_000_000;

if (process.env.TMPDIR === undefined && existsSync(MEMORY)) {
  const { bavail, bsize } = statfsSync(MEMORY);
  if (bavail * bsize > FREE_BYTES) process.env.TMPDIR = MEMORY;
}

// A worker reports as JSON. One `bigint` anywhere in a failure would lose all results of its file, and the file's name.
// Maps and sets would arrive empty.
const send = process.send?.bind(process);
if (send !== undefined) {
  const asText = (_key: string, value: unknown): unknown =>
    typeof value === "bigint" || value instanceof Map || value instanceof Set ? inspect(value) : value;
  process.send = (message: unknown): boolean => send(JSON.parse(JSON.stringify(message, asText)));
}

/** Returns true if the file for which a root `beforeAll` hook runs is in the given subfolder of `test`. */
export function runsIn({ test }: Context, folder: string): boolean {
  // The hook belongs to the root suite in a parallel run, and to a top-level suite of the file in a serial run.
  const suite = test?.parent;
  return (suite?.root ? suite.suites[0] : suite)?.file?.startsWith(join(__dirname, "..", folder, sep)) === true;
}

/** Hides anvil from tests outside `test/e2e`, and from the processes that they start. `npm test` must not need it. */
function restrictAnvil(this: Context): void {
  process.env.FORBID_ANVIL = runsIn(this, "e2e") ? "" : "1";
}

let recordsFolder: string | undefined;

/** Keeps the records of a test's unfinished commands and its cached scans away from the user's, and from those of other tests. */
function isolateRecords(): void {
  recordsFolder ??= temporaryFolder("state-");
  process.env.XDG_STATE_HOME = join(recordsFolder, randomUUID());
  process.env.XDG_CACHE_HOME = join(recordsFolder, randomUUID());
}

export const mochaHooks: RootHookObject = {
  beforeAll: [useFastKeccak, restrictAnvil, isolateRecords],
  beforeEach: [isolateRecords],
};
