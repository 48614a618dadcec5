/** The constants of a public chain that follows BSC's rules. */

interface PublicChain {
  /** The minimum gas price, in wei. Validators' transaction pools reject anything below it. */
  readonly defaultMinGasPrice: bigint;
}

/** The chain ID of BSC's mainnet. */
export const BSC_CHAIN_ID = 56n;

const OPBNB_CHAIN_ID = 204n;
const OPBNB_TESTNET_CHAIN_ID = 5_611n;

/** The constants of BSC and its testnet, by chain ID. */
const BSC: ReadonlyMap<bigint, PublicChain> = new Map([
  [BSC_CHAIN_ID, { defaultMinGasPrice: 50_000_000n }],
  [97n, { defaultMinGasPrice: 100_000_000n }],
]);

/** The maximum gas limit of a transaction (EIP-7825, which is active on BSC). */
export const MAX_TRANSACTION_GAS = 1n << 24n;

/** Largest transaction that nodes accept, in bytes (geth, BSC). */
export const MAX_TRANSACTION_BYTES = 131_072;

/**
 * The standard deterministic deployment proxy, which has the same address on every public chain. A contract's address
 * depends only on its salt and creation code, so a deployment that was interrupted at any point can find the contracts
 * that it already created.
 */
export const CREATE2_PROXY = "0x4e59b44847b379578588920cA78FbF26c0B4956C";

/** True for chains whose headers carry validator votes (BEP-126). */
export const isBsc = (chainId: bigint): boolean => BSC.has(chainId);

/** Returns true for the chain IDs of local development chains, which no public chain uses. */
export const isLocalChain = (chainId: bigint): boolean =>
  chainId === 1_337n || (chainId >= 31_337n && chainId <= 31_399n);

/** Returns true for chains whose native token has no value, which are BSC's testnet and local chains. */
export const isTestChain = (chainId: bigint): boolean => chainId === 97n || isLocalChain(chainId);

/** Returns the symbol of a chain's native token for messages, or `native tokens` if the chain is unknown. */
export function nativeSymbolOf(chainId: bigint): string {
  if (chainId === 97n || chainId === OPBNB_TESTNET_CHAIN_ID) return "tBNB";
  return isBsc(chainId) || chainId === OPBNB_CHAIN_ID || isLocalChain(chainId) ? "BNB" : "native tokens";
}

/** Returns the URL of a chain's block explorer, or undefined if the chain is unknown. */
export function explorerUrlOf(chainId: bigint): string | undefined {
  if (!isBsc(chainId)) return undefined;
  return isTestChain(chainId) ? "https://testnet.bscscan.com" : "https://bscscan.com";
}

/** Returns a chain's minimum gas price in wei, or 0 if the chain is unknown. */
export const defaultMinGasPrice = (chainId: bigint): bigint => BSC.get(chainId)?.defaultMinGasPrice ?? 0n;

/** The longest time for which an acknowledgment waits for others that can share its transaction. */
export const LIVE_ACK_DELAY_MS = 60_000;

/** Returns the default of a chain's `ackDelayMs`. Gas is free on local chains, so they do not wait long to save it. */
export const defaultAckDelayMs = (chainId: bigint): number => (isLocalChain(chainId) ? 250 : LIVE_ACK_DELAY_MS);
