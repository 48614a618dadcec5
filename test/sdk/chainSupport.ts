import { BrowserProvider } from "ethers";
import { network } from "hardhat";

/** Returns a provider of Hardhat's chain with ethers' own errors. */
export function browserProvider(): BrowserProvider {
  const provider = new BrowserProvider(network.provider, undefined, { cacheTimeout: -1 });
  provider.pollingInterval = 5;
  return provider;
}
