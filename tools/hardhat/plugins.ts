import { createRequire } from "node:module";
import { dirname } from "node:path";
import type {} from "@nomicfoundation/hardhat-toolbox";
import type {} from "hardhat-contract-sizer";
import { scope, task } from "hardhat/config";
import { hardhatPositionals } from "../../tasks/hardhatPositionals";

/*
 * Loads Hardhat's plugins. Two parts of the toolbox, Ignition and the gas reporter, take longer to load than Hardhat
 * itself, so the whole toolbox is loaded only for the commands that can use them.
 */

const load = createRequire(__filename);

/** Tasks of the gas reporter. They have no description. */
const GAS_REPORTER_TASKS = ["gas-reporter:merge", "hhgas:merge"];

/** Returns the task that the command line runs or asks about, or undefined if a program uses Hardhat as a library. */
function readRequestedTask(): string | undefined {
  const cliFolder = dirname(load.resolve("hardhat/internal/cli/cli.js"));
  if (require.main === undefined || dirname(require.main.filename) !== cliFolder) return undefined;
  const [first = "help", second] = hardhatPositionals();
  return first === "help" ? (second ?? first) : first;
}

export const requestedTask = readRequestedTask();

/** True if the command line only asks about the task. */
export const asksForHelp =
  requestedTask !== undefined &&
  (process.argv.includes("--help") || process.argv.slice(0, process.argv.indexOf(requestedTask)).includes("help"));

/** True if this process runs code that may use any plugin or task, such as a test, a script or the console. */
export const loadsEverything =
  requestedTask === undefined || ["test", "console", "ignition", ...GAS_REPORTER_TASKS].includes(requestedTask);

if (loadsEverything) {
  load("@nomicfoundation/hardhat-toolbox");
} else {
  load("@nomicfoundation/hardhat-ethers");
  load("@nomicfoundation/hardhat-verify");
  load("@typechain/hardhat");
  load("solidity-coverage");
  // These placeholders only appear in the help. Running one of them loads the toolbox instead.
  scope("ignition", "Deploy your smart contracts using Hardhat Ignition");
  for (const name of GAS_REPORTER_TASKS) task(name);
}
load("hardhat-contract-sizer");
