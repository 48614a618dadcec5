import { EnsPlugin, Network } from "ethers";

/**
 * Returns the network for an ethers provider of the home chain, with which `resolveName`, `lookupAddress` and this SDK use names.
 * @param names Address of `Names`, from the deployment's record.
 */
export function namesNetwork(chainId: bigint | number, names: string): Network {
  return new Network("cos", chainId).attachPlugin(new EnsPlugin(names, Number(chainId)));
}
