import { existsSync, readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { parse } from "yaml";
import { APPLICATION_KEYS } from "./applications";
import { DeploymentError, throwInvalid } from "./deploymentError";
import type { Environment } from "./parameters/environment";
import type { Report } from "./parameters/problems";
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

function readValues(file: string, report: Report): Readonly<Record<string, string>> {
  const reject = (message: string, cause?: unknown): never => {
    throw new DeploymentError(`${file}: ${message}`, { cause });
  };
  let content: unknown;
  try {
    // Read every value as a string, so that YAML does not convert 0x… or 1e3 to a number.
    content = parse(readFileSync(file, "utf8"), { schema: "failsafe" });
  } catch (cause) {
    return reject(`is not valid YAML: ${(cause as Error).message.trim()}`, cause);
  }
  if (typeof content !== "object" || content === null || Array.isArray(content)) {
    return reject("must consist of KEY: value pairs.");
  }
  const values: Record<string, string> = {};
  for (const [key, value] of Object.entries(content)) {
    if (!NETWORK_KEYS.includes(key)) {
      report(key, `is not a setting that ${basename(file)} can contain. Check its spelling.`);
      continue;
    }
    if (typeof value === "string") values[key] = value.trim();
    // An empty value counts as unset, and the default is to deploy all applications.
    else if (key === "APPS" && Array.isArray(value) && value.length === 0) values[key] = "none";
    else if (Array.isArray(value) && value.every((entry) => typeof entry === "string")) values[key] = value.join(",");
    else report(key, `must be a single value or a list of values in ${basename(file)}.`);
  }
  return values;
}
