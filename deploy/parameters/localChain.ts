// Hardhat's configuration loads this file for every command, so it imports nothing.

/** Chain ids that the gateway, too, takes for local: no real value can be there. */
const LOCAL_CHAIN_IDS: readonly bigint[] = [31_337n, 31_338n];

export function isLocalChain(chainId: bigint): boolean {
  return LOCAL_CHAIN_IDS.includes(chainId);
}
