import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { join } from "node:path";
import { stagesOf } from "./support/testStages";

// Entry point of `npm test`. The tests of the pages wait for blocks much of their time, which those of the contracts use.

const HARDHAT = require.resolve("hardhat/internal/cli/bootstrap.js");
/** The allocator of Hardhat's chain would return freed memory after 10 ms, and have it cleared again for the next call. */
const ENVIRONMENT = { MIMALLOC_PURGE_DELAY: "2000", ...process.env };

/**
 * Runs a program by Node, and returns whether it succeeded.
 * @param inBackground It yields the processor to others, and its output is printed when `inBackground` has settled.
 */
async function run(args: readonly string[], inBackground?: Promise<unknown>): Promise<boolean> {
  const child = spawn(process.execPath, args, { env: ENVIRONMENT, stdio: inBackground ? "pipe" : "inherit" });
  if (inBackground && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  const held: Buffer[] = [];
  let print = (data: Buffer): void => void held.push(data);
  for (const output of [child.stdout, child.stderr]) output?.on("data", (data: Buffer) => print(data));
  const closed = once(child, "close");
  await inBackground;
  print = (data) => void process.stdout.write(data);
  held.forEach(print);
  return (await closed)[0] === 0;
}

async function main(): Promise<boolean> {
  if (!(await run([HARDHAT, "compile"]))) return false;
  const stages = stagesOf(readdirSync(__dirname, { recursive: true, encoding: "utf8" }));
  const hardhatTest = (files: readonly string[]): readonly string[] => [
    ...[HARDHAT, "test", "--parallel", "--no-compile"],
    ...files.map((file) => join(__dirname, file)),
  ];
  console.log(
    `Testing the pages, and meanwhile ${stages.contracts.length} files of the contracts, which report after them`,
  );
  const pages = run(["--require", require.resolve("tsx/cjs"), join(__dirname, "e2e/browser/runBrowserTests.ts")]);
  const contracts = await run(hardhatTest(stages.contracts), pages);
  console.log(`Testing the ${stages.others.length} other files`);
  const passed = { pages: await pages, contracts, others: await run(hardhatTest(stages.others)) };
  for (const [name, hasPassed] of Object.entries(passed))
    console.log(`${name}: ${hasPassed ? "passed" : "FAILED, see above"}`);
  return Object.values(passed).every(Boolean);
}

void main().then((hasPassed) => (process.exitCode = hasPassed ? 0 : 1));
