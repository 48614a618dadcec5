/** Price limits of an account, in wei per gas or per blob gas. */
export interface FeePolicy {
  /**
   * Maximum gas price. A no-op that cancels a transaction may use the full price. A call stays two fee bumps below it.
   */
  readonly maxGasPrice: bigint;
  /** Lowest gas price offered, as a tip on chains with a base fee. Default 0. */
  readonly minGasPrice?: bigint;
  /** Highest price of blob gas. Without it no blobs are sent. */
  readonly maxBlobGasPrice?: bigint;
}

/** The fees of a transaction. `legacy` is true on chains without a base fee, including BSC, where the base fee is 0. */
export interface Fees {
  readonly legacy: boolean;
  readonly maxFeePerGas: bigint;
  readonly maxPriorityFeePerGas: bigint;
  /** Present only for blob transactions, which always have it. */
  readonly maxFeePerBlobGas?: bigint;
}

/** Current prices of a chain. */
export interface MarketPrices {
  readonly baseFee: bigint;
  /** `eth_gasPrice`. */
  readonly gasPrice: bigint;
  readonly priorityFee: bigint;
}

/** Minimum price increase that nodes require of a replacement (geth 10 %, others 12.5 %). */
const MIN_BUMP_BPS = 1_250n;
/** Minimum increase with blobs: all three fees must double (geth, BSC, Erigon). */
const MIN_BLOB_BUMP_BPS = 10_000n;
/**
 * Multiple of the blob base fee offered as `maxFeePerBlobGas`, enough to cover two dozen full blocks. The headroom is
 * free, because a block charges only the base fee.
 */
const BLOB_HEADROOM = 16n;

const BPS = 10_000n;

/** Raises a price by `bps`, at least by 1 wei: pools require every fee of a replacement to be higher. */
const raise = (price: bigint, bps: bigint): bigint => max((price * (BPS + bps) + BPS - 1n) / BPS, price + 1n);
const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Limit for a call: two bumps below `highest`, which leaves headroom for a no-op that takes its nonce. */
function capOf(highest: bigint, bps: bigint, kind: "call" | "noop"): bigint {
  if (kind === "noop") return highest;
  const oneBelow = (highest * BPS) / (BPS + bps);
  return (oneBelow * BPS) / (BPS + bps);
}

const bumpOf = (hasBlobs: boolean): bigint => (hasBlobs ? MIN_BLOB_BUMP_BPS : MIN_BUMP_BPS);

/** Highest gas price for this kind of transaction. A call leaves headroom for two bumps of a no-op. */
export function priceCap(policy: FeePolicy, kind: "call" | "noop", hasBlobs = false): bigint {
  return capOf(policy.maxGasPrice, bumpOf(hasBlobs), kind);
}

/** Highest blob gas price for this kind of transaction; 0 if no blobs are sent. */
export function blobPriceCap(policy: FeePolicy, kind: "call" | "noop"): bigint {
  return capOf(policy.maxBlobGasPrice ?? 0n, bumpOf(true), kind);
}

/** Fees at current prices. Twice the base fee covers several full blocks. */
export function marketFees(
  { baseFee, gasPrice, priorityFee }: MarketPrices,
  policy: FeePolicy,
  hasBlobs = false,
): Omit<Fees, "maxFeePerBlobGas"> {
  const cap = priceCap(policy, "call", hasBlobs);
  const floor = policy.minGasPrice ?? 0n;
  if (baseFee === 0n) {
    const price = min(max(gasPrice, floor), cap);
    return { legacy: true, maxFeePerGas: price, maxPriorityFeePerGas: price };
  }
  const tip = max(priorityFee, floor);
  const maxFeePerGas = min(2n * baseFee + tip, cap);
  return { legacy: false, maxFeePerGas, maxPriorityFeePerGas: min(tip, maxFeePerGas) };
}

/** Fees of a blob transaction at current prices. */
export function marketBlobFees(prices: MarketPrices, blobBaseFee: bigint, policy: FeePolicy): Fees {
  const maxFeePerBlobGas = min(BLOB_HEADROOM * blobBaseFee, blobPriceCap(policy, "call"));
  return { ...marketFees(prices, policy, true), maxFeePerBlobGas };
}

/** Fees of a replacement, each at least one bump above `previous`; undefined if one exceeds its limit. */
export function bumpedFees(
  previous: Omit<Fees, "legacy">,
  market: Fees,
  policy: FeePolicy,
  kind: "call" | "noop",
): Fees | undefined {
  const hasBlobs = previous.maxFeePerBlobGas !== undefined;
  const bps = bumpOf(hasBlobs);
  const maxFeePerGas = bumped(previous.maxFeePerGas, market.maxFeePerGas, bps, priceCap(policy, kind, hasBlobs));
  if (maxFeePerGas === undefined) return undefined;
  const tip = market.legacy
    ? maxFeePerGas
    : min(max(raise(previous.maxPriorityFeePerGas, bps), market.maxPriorityFeePerGas), maxFeePerGas);
  const fees = { legacy: market.legacy, maxFeePerGas, maxPriorityFeePerGas: tip };
  if (previous.maxFeePerBlobGas === undefined) return fees;
  const cap = blobPriceCap(policy, kind);
  const maxFeePerBlobGas = bumped(previous.maxFeePerBlobGas, market.maxFeePerBlobGas ?? 0n, bps, cap);
  return maxFeePerBlobGas === undefined ? undefined : { ...fees, maxFeePerBlobGas };
}

/**
 * Returns new fees after transaction pools rejected `previous` as underpriced. The tip is the minimum that the pools
 * requested (`minPrice`) if that is higher than the previous tip, and otherwise twice the previous tip. It is at least
 * the market price and at most the policy's limit. Returns undefined if the limit has already been offered.
 */
export function raisedFees(
  previous: Omit<Fees, "legacy">,
  market: Fees,
  policy: FeePolicy,
  kind: "call" | "noop",
  minPrice = 0n,
): Fees | undefined {
  const hasBlobs = previous.maxFeePerBlobGas !== undefined;
  const cap = priceCap(policy, kind, hasBlobs);
  const doubled = 2n * max(previous.maxPriorityFeePerGas, 1n);
  const tip = max(minPrice > previous.maxPriorityFeePerGas ? minPrice : doubled, market.maxPriorityFeePerGas);
  const base = market.legacy ? 0n : market.maxFeePerGas - market.maxPriorityFeePerGas;
  const maxFeePerGas = min(max(base + tip, previous.maxFeePerGas + 1n), cap);
  const maxPriorityFeePerGas = min(tip, maxFeePerGas);
  // If a high base fee alone reached the limit, there is still headroom for a higher tip.
  if (previous.maxFeePerGas >= cap && maxPriorityFeePerGas <= previous.maxPriorityFeePerGas) return undefined;
  const fees = { legacy: market.legacy, maxFeePerGas, maxPriorityFeePerGas };
  if (previous.maxFeePerBlobGas === undefined) return fees;
  const blobCap = blobPriceCap(policy, kind);
  return { ...fees, maxFeePerBlobGas: min(2n * max(previous.maxFeePerBlobGas, 1n), blobCap) };
}

function bumped(previous: bigint, market: bigint, bps: bigint, cap: bigint): bigint | undefined {
  const lowest = raise(previous, bps);
  return lowest > cap ? undefined : min(max(lowest, market), cap);
}
