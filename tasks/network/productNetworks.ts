import type { HttpNetworkUserConfig, NetworksUserConfig } from "hardhat/types";
import type { Environment } from "../../deploy/parameters/environment";
import { testnetRpcUrls } from "../../deploy/trial/trialNetwork";
import { isLocalChain } from "../../protocol/chains";
import { parseId } from "../../protocol/input/amount";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { cleanVariable } from "../../protocol/input/variable";

function deployerKey(environment: Environment): string | InputError | undefined {
  const key = cleanVariable(environment.DEPLOYER_KEY);
  return key === undefined ? undefined : tryParse(() => parsePrivateKey(key));
}

/**
 * Returns the networks that have an RPC endpoint, by name. It leaves out what is malformed, because a user's project
 * may have variables of the same names, and because Hardhat's errors would quote a malformed key.
 */
export function remoteNetworks(environment: Environment): Readonly<Record<string, HttpNetworkUserConfig>> {
  // Keystores and wallets are opened by the tasks that send, but Hardhat holds a bare key.
  const bareKey = deployerKey(environment);
  const accounts = typeof bareKey === "string" ? [bareKey] : [];
  const [testnetUrl = ""] = testnetRpcUrls(environment);
  const networks = {
    localhost: { url: cleanVariable(environment.LOCALHOST_RPC) ?? "http://127.0.0.1:8545" },
    bscTestnet: { url: testnetUrl, chainId: 97, accounts },
    trial: { url: testnetUrl, chainId: 97, accounts },
    bsc: { url: cleanVariable(environment.BSC_RPC) ?? "https://bsc-dataseed.bnbchain.org", chainId: 56, accounts },
  };

  // One generic network, so that a lane can be tried between any two public chains.
  const url = cleanVariable(environment.CUSTOM_RPC);
  const chainId = tryParse(() => parseId(environment.CUSTOM_CHAIN_ID ?? ""));
  if (url === undefined || chainId instanceof InputError) return networks;
  // A local chain signs by itself, as on localhost.
  const custom = { url, chainId: Number(chainId), accounts: isLocalChain(chainId) ? ("remote" as const) : accounts };
  return { ...networks, custom };
}

/** Returns the `networks` of a Hardhat configuration that is the product's own. Throws if a variable is malformed. */
export function productNetworks(environment: Environment): NetworksUserConfig {
  const networks = remoteNetworks(environment);
  if (cleanVariable(environment.CUSTOM_RPC) !== undefined && networks.custom === undefined) {
    throw new Error("CUSTOM_RPC is set, so CUSTOM_CHAIN_ID must be the chain ID of that endpoint, as an integer.");
  }
  const key = deployerKey(environment);
  if (key instanceof InputError) throw new Error(`DEPLOYER_KEY: ${key.message}`);
  return { hardhat: { hardfork: "prague" }, ...networks };
}
