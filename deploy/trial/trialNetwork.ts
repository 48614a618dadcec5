import { join } from "node:path";
import { taskCommand } from "../../runtime/hints";
import type { Environment } from "../parameters/environment";
import { cleanText } from "../../protocol/input/text";
import { trialDeploymentPath, trialRoot } from "../../runtime/installation";

// Hardhat's configuration loads this file for every command, so it imports only small modules.

/** The name of the trial's Hardhat network. */
export const TRIAL_NETWORK = "trial";
/** The chain ID of BSC's testnet, which is the only chain that can have a trial. */
export const TRIAL_CHAIN_ID = 97n;
/** The environment variable that holds the RPC URLs. */
export const RPC_SETTING = "BSC_TESTNET_RPC";

/** Returns the command line that deploys a trial. */
export const deployTrialCommand = (): string => `${taskCommand("deploy")} --network ${TRIAL_NETWORK}`;

/** Endpoints that need no account. Nobody has confirmed that they serve everything, so each run probes them. */
const PUBLIC_RPC_URLS = ["https://data-seed-prebsc-1-s1.bnbchain.org:8545", "https://bsc-testnet-rpc.publicnode.com"];

/** Returns the comma-separated URLs in `BSC_TESTNET_RPC`, or the public endpoints if it is not set. */
export function testnetRpcUrls(environment: Environment): readonly string[] {
  const given = cleanText(environment[RPC_SETTING] ?? "")
    .split(",")
    .map((url) => url.trim());
  const urls = [...new Set(given)].filter((url) => url !== "");
  return urls.length > 0 ? urls : PUBLIC_RPC_URLS;
}

/** The absolute paths of a trial's files. Git ignores all of them. */
export interface TrialPaths {
  /** The folder that contains the `keys` folder. */
  readonly root: string;
  /** The trial key, from which every other key is derived. */
  readonly keystore: string;
  readonly passwordFile: string;
  /** The lock that `deploy` and `npm run trial` hold while they run. */
  readonly lock: string;
  readonly deployment: string;
  /** The folder for the configuration files, derived keystores, databases and logs. It can be deleted. */
  readonly data: string;
  /** The file in which a running trial describes itself. */
  readonly running: string;
}

/** Returns the paths of the trial in the user's project, or in the folder that `TRIAL_ROOT` names. */
export function trialPaths(environment: Environment): TrialPaths {
  const root = trialRoot(environment);
  return {
    root,
    keystore: join(root, "keys/trial.json"),
    passwordFile: join(root, "keys/trial.password"),
    lock: join(root, "keys/trial.lock"),
    deployment: trialDeploymentPath(environment),
    data: join(root, ".data/trial"),
    running: join(root, ".data/trial/running.json"),
  };
}
