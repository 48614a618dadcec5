import { EnsPlugin, Network } from "ethers";

/**
 * Creates an ethers `Network` that uses the `Names` contract as its ENS registry. With a provider for this network,
 * `resolveName` and `lookupAddress` work, and the SDK accepts names for players, owners and receivers.
 *
 * @param chainId The ID of the home chain, where `Names` is deployed.
 * @param names The address of the `Names` contract, from the deployment file.
 * @example
 * ```ts
 * const provider = new JsonRpcProvider(rpcUrl, namesNetwork(chainId, namesAddress));
 * const address = await addressOf("ada@dice", provider);
 * ```
 */
export function namesNetwork(chainId: bigint | number, names: string): Network {
  return new Network("cos", chainId).attachPlugin(new EnsPlugin(names, Number(chainId)));
}
