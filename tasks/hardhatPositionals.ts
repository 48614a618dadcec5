import { parseArgs } from "node:util";

/** Returns the words of Hardhat's command line that are not options. The first one names the task. */
export function hardhatPositionals(): readonly string[] {
  // Only Hardhat's global options can come before the task's name. These are the ones that take a value.
  const withValue = { type: "string" } as const;
  const options = { config: withValue, network: withValue, tsconfig: withValue, "max-memory": withValue };
  return parseArgs({ options, strict: false }).positionals;
}
