import type { Command } from "commander";
import { portFlag } from "../../../runtime/flagValue";

/** Options of `relayer init` and `site init`. Paths are relative to the working directory. */
export interface InitOptions {
  /** The network name, as passed to Hardhat tasks with `--network`. */
  readonly network: string;
  /** Path of the deployment file. Default: `deploy/deployments/<network>.json`. */
  readonly deployment?: string;
  /** The RPC URLs for BSC. */
  readonly rpc: readonly string[];
  readonly port: number;
  /** The path of the configuration file to write. Keys and data are stored in the same directory. */
  readonly config: string;
}

/** The kinds of relayer that `relayer init` sets up. */
export const RELAYER_ROLES = ["validator", "deliverer"] as const;

export type RelayerRole = (typeof RELAYER_ROLES)[number];

/** Options of `relayer init`. */
export interface RelayerInitOptions extends InitOptions {
  /** Default: `validator`. */
  readonly role?: RelayerRole;
  /** The URL at which other relayers fetch a validator's signatures. */
  readonly publicUrl?: string;
  /** The address of a validator's owner account, whose key is on another machine. The mainnet requires it. */
  readonly owner?: string;
  /** The path of the deployment file of the remote chain that a deliverer serves. */
  readonly remote?: string;
  /** The RPC URLs for that chain. */
  readonly remoteRpc?: readonly string[];
}

export const withInitOptions = (command: Command, port: number): Command =>
  command
    .description("generate keys and a configuration file, and print the next steps")
    .requiredOption("--network <name>", "network name, as for Hardhat tasks, such as bsc or bscTestnet")
    .requiredOption(
      "--rpc <urls...>",
      "RPC URLs for BSC that support eth_getProof and eth_getLogs, preferably from two or more providers",
    )
    .option("--port <number>", "local port to listen on", portFlag, port)
    .option("--deployment <path>", "path of the deployment file (default: deploy/deployments/<network>.json)");
