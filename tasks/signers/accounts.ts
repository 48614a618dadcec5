import { Wallet, type Signer } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { EnvironmentReader, type Environment } from "../../deploy/parameters/environment";
import { RelayerError } from "../../runtime/errors";
import { loadPrivateKey } from "../../runtime/config/keystore";
import { terminalPrompt } from "../../runtime/secrets/passwordPrompt";
import { EndpointSigner } from "./endpointSigner";
import { TaskError } from "../taskError";
import { hostProject } from "../../runtime/installation";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { cleanText } from "../../protocol/input/text";
import { printError } from "../../sdk/terminal";
import { readKeystore } from "../../runtime/config/keystoreFile";

/** An account that tasks send with. */
export type TaskSigner = Signer & { readonly address: string };

const SOURCES = ["KEYSTORE", "SIGNER_RPC", "DEPLOYER_KEY"] as const;

/** Returns true if the environment configures a sending account for live networks. */
export function namesAccount(environment: Environment): boolean {
  const read = new EnvironmentReader(environment);
  return SOURCES.some((key) => read.optional(key) !== undefined);
}

/** Returns the address that the selected keystore states, which needs no password. Undefined if there is none. */
export async function keystoreAddress(environment: Environment): Promise<string | undefined> {
  const read = new EnvironmentReader(environment);
  const path = read.optional("KEYSTORE");
  const isOnlySource = SOURCES.filter((key) => read.optional(key) !== undefined).length === 1;
  // `accountsOf` explains what is wrong with the settings or the file.
  if (path === undefined || !isOnlySource) return undefined;
  return (await readKeystore(path).catch(() => undefined))?.address;
}

/** Returns true if the tasks run in a user's Hardhat project, which has configured accounts for the network. */
export function hasProjectAccounts({ network }: HardhatRuntimeEnvironment): boolean {
  const { accounts } = network.config;
  if (hostProject() === undefined || accounts === "remote") return false;
  return !Array.isArray(accounts) || accounts.length > 0;
}

/**
 * Returns the accounts that tasks can send from. On a live network, the environment selects one source: an encrypted
 * keystore, a wallet's RPC endpoint, or a raw private key. On a local network, these are the node's accounts.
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
    if (hasProjectAccounts(hre)) return hre.ethers.getSigners();
    throw new TaskError(
      `The network ${hre.network.name} has no account to send from. Set KEYSTORE to the path of an encrypted ` +
        "keystore, or SIGNER_RPC to the RPC URL of a wallet.",
    );
  }
  if (second !== undefined) {
    throw new TaskError(
      `${first} and ${second} are both set, and each selects an account. Set only one of them, in the shell or in .env.`,
    );
  }
  if (first === "SIGNER_RPC") {
    const tls = {
      caFile: read.optional("SIGNER_TLS_CA_FILE"),
      certificateFile: read.optional("SIGNER_TLS_CERTIFICATE_FILE"),
      keyFile: read.optional("SIGNER_TLS_KEY_FILE"),
    };
    return EndpointSigner.all(cleanText(read.required(first, "the RPC URL of a wallet")), chainId, provider, tls);
  }
  if (first === "DEPLOYER_KEY") {
    const key = tryParse(() => parsePrivateKey(read.required(first, "a key")));
    if (key instanceof InputError) throw new TaskError(`${first}: ${key.message}`);
    return [new Wallet(key, provider)];
  }
  const passwordFile = read.optional("KEYSTORE_PASSWORD_FILE");
  const source = { keystore: read.required(first, "the path of an encrypted keystore"), passwordFile };
  try {
    const warn = (message: string, { path }: Readonly<Record<string, unknown>>): void => {
      printError(`${String(path)}: ${message}`);
    };
    return [new Wallet(await loadPrivateKey(source, { prompt: terminalPrompt(), warn }), provider)];
  } catch (error) {
    if (!(error instanceof RelayerError)) throw error;
    throw new TaskError(`${first}: ${error.message}`, error);
  }
}
