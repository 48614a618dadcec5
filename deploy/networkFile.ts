import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { isMap } from "yaml";
import * as z from "zod";
import {
  DocumentError,
  describeProblem,
  lineOfKey,
  parseDocument,
  printableKey,
  yamlTree,
} from "../protocol/input/document";
import { noSuchKey } from "../protocol/input/schemaProblems";
import { fileProblem, readUserText } from "../sdk/store/userFile";
import { APPLICATION_KEYS } from "./applications";
import { DeploymentError, throwInvalid } from "./deploymentError";
import type { Environment } from "./parameters/environment";
import type { Problems, Report } from "./parameters/problems";
import { PRODUCT_FOLDER, deployPath } from "../runtime/installation";

/** Settings that a network's file may contain. Private keys, RPC URLs and passwords are not allowed. */
export const NETWORK_KEYS: readonly string[] = [
  "MULTISIG",
  "ALLOW_EOA_MULTISIG",
  "GUARDIAN",
  "SECURITY_COUNCIL",
  "MIN_SIGNERS",
  "HOME_CHAIN",
  "GENESIS_OPERATORS",
  "TREASURY",
  "CELLULAR_PRICE",
  "CELLULAR_CAP",
  "CORE_CAP",
  "CORE_OPENS_AT",
  "ADMISSION_BPS",
  "COMMUNITY",
  "CONTRIBUTORS",
  "ADVISORS",
  "INVESTORS",
  "COS_START",
  "CONTRIBUTORS_VESTING",
  "ADVISORS_VESTING",
  "INVESTORS_VESTING",
  "RELEASE_BUDGET",
  "RELEASE_START",
  "NODE_REWARDS",
  "COS_STAKING_REWARDS",
  "ECOSYSTEM_RESERVE",
  "AIRDROP_RESERVE",
  "MAX_YEARLY_BPS",
  "MIN_TAKEN_BPS",
  "NODE_SHARE_BPS",
  "GAME_SHARES",
  "MARKET_FEE_BPS",
  "REVENUE_TOKENS",
  "SEQUENCER",
  "SEQUENCER_BOND",
  "CHALLENGE_DAYS",
  "L1_QUEUE_GAS_PRICE",
  "BNB_DEPOSIT_CAP",
  "COS_DEPOSIT_CAP",
  "POSTING_REPAYMENT_BPS",
  "POSTING_RECEIVER",
  "GENESIS_EPOCH",
  "GENESIS_VALID_UNTIL",
  "GENESIS_SIGNERS",
  "LANES",
  "LANE_FEES",
  "DEPLOYMENT_SALT",
  ...APPLICATION_KEYS,
];

/** A setting for which an environment variable overrides the network file. */
export interface Override {
  readonly key: string;
  readonly value: string;
  /** The value in the network file, or an empty string if the file does not set it. */
  readonly inFile: string;
}

export interface NetworkSettings {
  readonly settings: Environment;
  /** The path of the network file, or undefined if the network has none. */
  readonly file: string | undefined;
  readonly overridden: readonly Override[];
}

/** Returns true if a variable replaces a value of the file with another, and not just with another spelling of it. */
export function contradicts({ value, inFile }: Override): boolean {
  const normalized = (text: string): string =>
    text.replaceAll(/\s*([,:])\s*/g, "$1").replaceAll(/\b0x[\da-f]{40}\b/gi, (address) => address.toLowerCase());
  return inFile !== "" && normalized(value) !== normalized(inFile);
}

/** The folder of the product's network files, each of which is named after its Hardhat network. */
const NETWORKS_FOLDER = "deploy/networks";

/** Returns the folder of a network's file. A file in the user's project takes the place of the product's own. */
export function folderOfNetwork(network: string): string {
  const own = deployPath("networks");
  return existsSync(resolve(own, `${network}.yaml`)) ? own : resolve(PRODUCT_FOLDER, NETWORKS_FOLDER);
}

/**
 * Loads a network's settings from its YAML file. Non-empty environment variables override the file.
 *
 * @param report Receives each unknown key and each nested value.
 * @throws DeploymentError if the file is not a YAML map.
 */
export function networkSettings(
  network: string,
  environment: Environment,
  folder = folderOfNetwork(network),
  report: Report = throwInvalid,
): NetworkSettings {
  const file = resolve(folder, `${network}.yaml`);
  if (!existsSync(file)) return { settings: environment, file: undefined, overridden: [] };
  const values = readValues(file, report);
  const set = Object.entries(environment).flatMap(([key, value = ""]) =>
    value.trim() === "" ? [] : [{ key, value: value.trim(), inFile: values[key] ?? "" }],
  );
  const overridden = set.filter(({ key, value, inFile }) => NETWORK_KEYS.includes(key) && value !== inFile);
  const settings = { ...values, ...Object.fromEntries(set.map(({ key, value }) => [key, value])) };
  return { settings, file, overridden };
}

/** Like {@link networkSettings}, but collects problems. Those of a value from the file then name the value's line. */
export function collectNetworkSettings(network: string, environment: Environment, problems: Problems): NetworkSettings {
  const loaded = networkSettings(network, environment, folderOfNetwork(network), problems.unreadable);
  const { file, settings, overridden } = loaded;
  const isFromFile = (key: string): boolean =>
    NETWORK_KEYS.includes(key) && Boolean(settings[key]) && !overridden.some((each) => each.key === key);
  if (file !== undefined) problems.placeOf = (key) => (isFromFile(key) ? placeIn(file, key) : undefined);
  return loaded;
}

function textOf(file: string): string {
  try {
    return readUserText(file, "document");
  } catch (cause) {
    throw new DeploymentError(`${file}: ${fileProblem(cause)}`, { cause });
  }
}

function placeIn(file: string, key: string): string | undefined {
  const line = lineOfKey(textOf(file), [key]);
  return line === undefined ? undefined : `${basename(file)}, line ${line}`;
}

const NOT_PAIRS = "must consist of KEY: value pairs.";

function readPairs(file: string): Readonly<Record<string, unknown>> {
  const text = textOf(file);
  try {
    const pairs = parseDocument(text, z.record(z.string(), z.unknown(), NOT_PAIRS), "yaml-text");
    if (Object.keys(pairs).length > 0 || isMap(yamlTree(text).contents)) return pairs;
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    const lines = cause.problems.map((problem) => `${file}, ${describeProblem(problem)}`);
    throw new DeploymentError(lines.join("\n"), { cause });
  }
  throw new DeploymentError(`${file}: ${NOT_PAIRS}`);
}

function readValues(file: string, report: Report): Readonly<Record<string, string>> {
  const reject = (key: string, message: string): void =>
    report(printableKey(key), `${message} (${placeIn(file, key) ?? basename(file)})`);
  const values: Record<string, string> = {};
  for (const [key, value] of Object.entries(readPairs(file))) {
    if (!NETWORK_KEYS.includes(key)) {
      reject(key, noSuchKey(key, NETWORK_KEYS));
      continue;
    }
    if (typeof value === "string") values[key] = value.trim();
    // An empty value counts as unset, and the default is to deploy all applications.
    else if (key === "APPS" && Array.isArray(value) && value.length === 0) values[key] = "none";
    else if (Array.isArray(value) && value.every((entry) => typeof entry === "string")) values[key] = value.join(",");
    else reject(key, "must be a single value or a list of values.");
  }
  return values;
}
