import type { HttpNetworkUserConfig, NetworksUserConfig } from "hardhat/types";
import type { Environment } from "../../deploy/parameters/environment";
import { testnetRpcUrls } from "../../deploy/trial/trialNetwork";
import { isLocalChain } from "../../protocol/chains";

export const MALFORMED_KEY = "DEPLOYER_KEY is not a private key. It must have 64 hexadecimal digits.";

/** A variable that is set to nothing, as in a copy of .env.example, counts as absent. */
const given = (value: string | undefined): string | undefined => (value === "" ? undefined : value);

/** Returns `DEPLOYER_KEY` in the form that Hardhat needs, or undefined unless it has the form of a private key. */
function deployerKey(environment: Environment): string | undefined {
  const digits = /^(?:0x)?([\da-f]{64})$/i.exec(environment.DEPLOYER_KEY?.trim() ?? "")?.[1];
  return digits && `0x${digits}`;
}

/**
 * Returns the networks that have an RPC endpoint, by name. It leaves out what is malformed, because a user's project
 * may have variables of the same names, and because Hardhat's errors would quote a malformed key.
 */
export function remoteNetworks(environment: Environment): Readonly<Record<string, HttpNetworkUserConfig>> {
  // Keystores and wallets are opened by the tasks that send, but Hardhat holds a bare key.
  const bareKey = deployerKey(environment);
  const accounts = bareKey === undefined ? [] : [bareKey];
  const [testnetUrl = ""] = testnetRpcUrls(environment);
  const networks = {
    localhost: { url: given(environment.LOCALHOST_RPC) ?? "http://127.0.0.1:8545" },
    bscTestnet: { url: testnetUrl, chainId: 97, accounts },
    trial: { url: testnetUrl, chainId: 97, accounts },
    bsc: { url: given(environment.BSC_RPC) ?? "https://bsc-dataseed.bnbchain.org", chainId: 56, accounts },
  };

  // One generic network, so that a lane can be tried between any two public chains.
  const url = given(environment.CUSTOM_RPC);
  const chainId = Number(given(environment.CUSTOM_CHAIN_ID));
  if (url === undefined || !Number.isInteger(chainId)) return networks;
  // A local chain signs by itself, as on localhost.
  return { ...networks, custom: { url, chainId, accounts: isLocalChain(BigInt(chainId)) ? "remote" : accounts } };
}

/** Returns the `networks` of a Hardhat configuration that is the product's own. Throws if a variable is malformed. */
export function productNetworks(environment: Environment): NetworksUserConfig {
  const networks = remoteNetworks(environment);
  if (given(environment.CUSTOM_RPC) !== undefined && networks.custom === undefined) {
    throw new Error("CUSTOM_RPC is set, so CUSTOM_CHAIN_ID must be the chain ID of that endpoint, as an integer.");
  }
  if (given(environment.DEPLOYER_KEY) !== undefined && deployerKey(environment) === undefined) {
    throw new Error(MALFORMED_KEY);
  }
  return { hardhat: { hardfork: "prague" }, ...networks };
}
