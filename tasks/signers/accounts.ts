import { Wallet, type Signer } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { EnvironmentReader, type Environment } from "../../deploy/parameters/environment";
import { RelayerError } from "../../runtime/errors";
import { loadPrivateKey, terminalPrompt } from "../../runtime/config/keystore";
import { EndpointSigner } from "./endpointSigner";
import { TaskError } from "../taskError";

/** An account that tasks send with. */
export type TaskSigner = Signer & { readonly address: string };

const SOURCES = ["KEYSTORE", "SIGNER_RPC", "DEPLOYER_KEY"] as const;

/** True if the environment names an account for live networks. */
export function namesAccount(environment: Environment): boolean {
  const read = new EnvironmentReader(environment);
  return SOURCES.some((key) => read.optional(key) !== undefined);
}

/**
 * The accounts that tasks may send with. On a live network they come from one place that the environment names: an
 * encrypted keystore, a wallet behind an endpoint, or a bare key; on a local one they are the node's.
 */
export async function accountsOf(
  hre: HardhatRuntimeEnvironment,
  live: boolean,
  chainId: bigint,
  environment: Environment,
): Promise<readonly TaskSigner[]> {
  const { provider } = hre.ethers;
  if (!live) return hre.ethers.getSigners();
  const read = new EnvironmentReader(environment);
  const named = SOURCES.filter((key) => read.optional(key) !== undefined);
  const [first, second] = named;
  if (first === undefined) {
    throw new TaskError(
      `the network ${hre.network.name} has no account: set KEYSTORE to an encrypted keystore, or SIGNER_RPC to the endpoint ` +
        "of a wallet",
    );
  }
  if (second !== undefined) throw new TaskError(`${first} and ${second} both name an account: set one of them`);
  if (first === "SIGNER_RPC") return EndpointSigner.all(read.required(first, "an endpoint"), chainId, provider);
  if (first === "DEPLOYER_KEY") return hre.ethers.getSigners();
  const passwordFile = read.optional("KEYSTORE_PASSWORD_FILE");
  const source = { keystore: read.required(first, "a file"), passwordFile };
  try {
    const warn = (message: string, { path }: Readonly<Record<string, unknown>>): void => {
      console.warn(`${String(path)}: ${message}`);
    };
    return [new Wallet(await loadPrivateKey(source, { prompt: terminalPrompt(), warn }), provider)];
  } catch (error) {
    if (!(error instanceof RelayerError)) throw error;
    throw new TaskError(`${first}: ${error.message}`, error);
  }
}
