import { InvalidArgumentError, type Command } from "commander";

/** Options of `relayer init` and `site init`. Paths are relative to the working directory. */
export interface InitOptions {
  /** Name of the network in tasks. */
  readonly network: string;
  /** The record; default: `deploy/deployments/<network>.json`. */
  readonly deployment?: string;
  /** URLs of BSC's endpoints. */
  readonly rpc: readonly string[];
  readonly port: number;
  /** File to write. Keys and data go beside it. */
  readonly config: string;
}

function parsePort(value: string): number {
  if (!/^[1-9]\d{0,4}$/.test(value) || Number(value) > 65_535) throw new InvalidArgumentError("give 1 to 65535");
  return Number(value);
}

export const withInitOptions = (command: Command, port: number): Command =>
  command
    .description("make keys and a configuration, and name the next steps")
    .requiredOption("--network <name>", "bsc or bscTestnet")
    .requiredOption("--rpc <urls...>", "endpoints of that chain, which serve eth_getProof and eth_getLogs")
    .option("--port <number>", "port on this machine", parsePort, port)
    .option("--deployment <path>", "the deployment's record; default: deploy/deployments/<network>.json");
