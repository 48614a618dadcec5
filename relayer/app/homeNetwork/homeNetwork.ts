import { getAddress } from "ethers";
import { isLocalChain } from "../../../protocol/chains";

/**
 * Identifies a network by its home chain and the gateway there. A key must serve only one, because two conflicting
 * signatures for any gateway slash a validator, even if that gateway belongs to a test.
 */
export interface HomeNetwork {
  readonly chainId: bigint;
  /** In lower case. It is undefined if it is unknown, or if every restart of the network may change it. */
  readonly gateway?: string | undefined;
}

/** A sign that keys or data have been set up for a network. */
export interface NetworkUse extends HomeNetwork {
  /** The file or database that shows it, for use in messages. */
  readonly source: string;
}

/** The names that Hardhat tasks use for the possible home chains, by chain ID. */
export const NETWORK_NAMES: ReadonlyMap<bigint, string> = new Map([
  [56n, "bsc"],
  [97n, "bscTestnet"],
  [31_337n, "localhost"],
]);

/** Returns the chain ID that a network's name stands for, or undefined if the name does not determine one. */
export const chainIdOfName = (name: string): bigint | undefined =>
  NETWORK_NAMES.entries().find(([, each]) => each === name)?.[0];

/** Returns the network of a deployment. All deployments on a local chain count as one network. */
export const homeNetworkOf = (chainId: bigint, gateway: string): HomeNetwork => ({
  chainId,
  gateway: isLocalChain(chainId) ? undefined : gateway.toLowerCase(),
});

/** Returns true if two networks are known to differ. */
export function isOtherNetwork(one: HomeNetwork, other: HomeNetwork): boolean {
  if (one.chainId !== other.chainId) return true;
  return one.gateway !== undefined && other.gateway !== undefined && one.gateway !== other.gateway;
}

export function describeHomeNetwork({ chainId, gateway }: HomeNetwork): string {
  const name = NETWORK_NAMES.get(chainId);
  const chain = name === undefined ? `chain ${chainId}` : `${name} (chain ${chainId})`;
  return gateway === undefined ? chain : `the gateway ${getAddress(gateway)} on ${chain}`;
}
