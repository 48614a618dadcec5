import { join } from "node:path";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import type { Environment } from "../deploy/parameters/environment";
import { readEnvironment } from "../devnet/environmentFile";
import { variableValue } from "../protocol/input/variable";
import { programCommand } from "../runtime/hints";
import { BUILD_FOLDER, projectPath } from "../runtime/installation";
import { withoutCredentials } from "../runtime/secretUrl";
import { readDotenv } from "../tasks/dotenv/readDotenv";
import { productNetworks } from "../tasks/network/productNetworks";
import "../tasks/blockingOutput";
import { NETWORK_CHOICES, type TaskLine } from "./taskCommand";
import { loadBundledTasks } from "./tasks/taskCatalog";
import { types } from "./tasks/taskRegistry";
import { printError } from "../sdk/terminal";

/** The networks of the chains that `start` runs, and the variables with which a user chooses other chains for them. */
const LOCAL_NETWORKS: ReadonlyMap<string, string> = new Map([
  ["localhost", "LOCALHOST_RPC"],
  ["custom", "CUSTOM_RPC"],
]);

/** Returns the settings of the network that `start` runs in this folder, unless the user has chosen other chains. */
function localSettings(network: string, dotenv: Environment): Environment | undefined {
  const variable = LOCAL_NETWORKS.get(network);
  if (variable === undefined || dotenv[variable] !== undefined) return undefined;
  const isChosen = LOCAL_NETWORKS.values().some((name) => variableValue(process.env[name]) !== undefined);
  return isChosen ? undefined : readEnvironment(projectPath(".data/local"));
}

/** Adds what the shell has not set. A task on the local network takes nothing from `.env`, such as a sequencer's URL. */
function completeEnvironment(network: string): void {
  const dotenv = readDotenv(projectPath(), process.env);
  for (const [name, value] of Object.entries(localSettings(network, dotenv) ?? dotenv)) {
    process.env[name] = variableValue(process.env[name]) ?? value;
  }
}

function requireNetwork(network: string): void {
  if (Object.hasOwn(productNetworks(process.env), network)) return;
  const remedy =
    network === "custom"
      ? `Set CUSTOM_RPC and CUSTOM_CHAIN_ID, or run \`${programCommand("start")}\` in this folder until it is ready`
      : `Choose ${NETWORK_CHOICES}`;
  throw new Error(`--network ${network}: there is no such network. ${remedy}.`);
}

/** Converts the values to the task's types, and adds the defaults. */
function argumentsOf({ task, values }: TaskLine): object {
  const entries = [...task.options, ...task.positionals].map(({ name, type, defaultValue }) => {
    const value = values[name];
    return [name, typeof value === "string" ? types[type].parse(name, value) : (value ?? defaultValue)];
  });
  return Object.fromEntries(entries) as object;
}

async function run(line: TaskLine): Promise<void> {
  const network = line.network ?? (process.env.HARDHAT_NETWORK || "hardhat");
  completeEnvironment(network);
  requireNetwork(network);
  const args = argumentsOf(line);
  process.env.HARDHAT_CONFIG = join(BUILD_FOLDER, "bin/hardhatConfig.cjs");
  process.env.HARDHAT_NETWORK = network;
  const { runTask } = await loadBundledTasks();
  const hardhat = (await import("hardhat")) as { readonly default: HardhatRuntimeEnvironment };
  await runTask(line.task.name, args, hardhat.default);
}

/** Runs a task with Hardhat as a library, and then ends the process. An error is printed without Hardhat's code. */
export async function runTaskLine(line: TaskLine): Promise<never> {
  try {
    await run(line);
  } catch (cause) {
    const error = cause instanceof Error ? cause : new Error(String(cause));
    // The tasks have already redacted their own errors, which may link to a page.
    const redact = "pluginName" in error ? String : withoutCredentials;
    printError(`Error: ${redact(error.message.replace(/^HH\d+: /, ""))}`);
    if (line.showsStackTraces) printError(withoutCredentials(error.stack ?? ""));
    process.exitCode = 1;
  }
  // A provider's connections and timers would keep the process alive.
  process.exit();
}
