/** Constants of public chains by chain id, and of all chains with BSC's rules. */

interface PublicChain {
  /** Minimum gas price in wei: validators' pools reject a transaction below it. */
  readonly defaultMinGasPrice: bigint;
}

/** BSC and its testnet. */
const BSC: ReadonlyMap<bigint, PublicChain> = new Map([
  [56n, { defaultMinGasPrice: 50_000_000n }],
  [97n, { defaultMinGasPrice: 100_000_000n }],
]);

/** Gas limit of one transaction (EIP-7825, in force on BSC). */
export const MAX_TRANSACTION_GAS = 1n << 24n;

/** Largest transaction that nodes accept, in bytes (geth, BSC). */
export const MAX_TRANSACTION_BYTES = 131_072;

/**
 * The usual deterministic deployment proxy, at the same address on every public chain. Salt and creation code decide
 * the address, so that a deployment which was interrupted at any instruction finds what it has created.
 */
export const CREATE2_PROXY = "0x4e59b44847b379578588920cA78FbF26c0B4956C";

/** True for chains whose headers carry validator votes (BEP-126). */
export const isBsc = (chainId: bigint): boolean => BSC.has(chainId);

/** Chain ids that no public chain uses. */
export const isLocalChain = (chainId: bigint): boolean =>
  chainId === 1_337n || (chainId >= 31_337n && chainId <= 31_399n);

/** True for chains whose coins are worth nothing: BSC's testnet and local ones. */
export const isTestChain = (chainId: bigint): boolean => chainId === 97n || isLocalChain(chainId);

/** Minimum gas price of a chain in wei; 0 if unknown. */
export const defaultMinGasPrice = (chainId: bigint): bigint => BSC.get(chainId)?.defaultMinGasPrice ?? 0n;
