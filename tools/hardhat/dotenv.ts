import { existsSync } from "node:fs";
import { join } from "node:path";
import { WITHOUT_DOTENV } from "../../tasks/dotenv/ignoreDotenv";
import type * as ReadDotenv from "../../tasks/dotenv/readDotenv";
import { TaskError } from "../../tasks/taskError";
import { asksForHelp, requestedTask } from "./plugins";

/** Hardhat's own tasks that run a user's code on a network. */
const SCRIPT_TASKS: readonly (string | undefined)[] = ["run", "console", "ignition"];

/**
 * Loads a checkout's `.env` if the command line runs one of the product's tasks or a user's script. Any other use of
 * Hardhat, such as `compile`, `test` or a benchmark, keeps its child processes from loading the file too.
 */
export function prepareEnvironment(root: string, isProductTask: boolean): void {
  if (asksForHelp || !(isProductTask || SCRIPT_TASKS.includes(requestedTask))) {
    Object.assign(process.env, WITHOUT_DOTENV);
    return;
  }
  if (!existsSync(join(root, ".env"))) return;
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- The parsers take time to load.
  const { readDotenv } = require("../../tasks/dotenv/readDotenv") as typeof ReadDotenv;
  try {
    Object.assign(process.env, readDotenv(root, process.env));
  } catch (error) {
    throw new TaskError((error as Error).message, error);
  }
}
