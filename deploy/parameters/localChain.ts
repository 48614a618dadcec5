// Hardhat's configuration loads this file for every command, so it imports nothing.

/**
 * The chain IDs of local development chains, which hold no real value. The gateway contract treats the same IDs as
 * local.
 */
const LOCAL_CHAIN_IDS: readonly bigint[] = [31_337n, 31_338n];

/** The chain ID of BSC's mainnet, on which a deployment accepts no shortcuts. */
export const BSC_CHAIN_ID = 56n;

export function isLocalChain(chainId: bigint): boolean {
  return LOCAL_CHAIN_IDS.includes(chainId);
}
