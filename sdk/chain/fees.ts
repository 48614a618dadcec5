/** Gas price that a transaction offers, in wei per unit of gas. */
export type Fees =
  | { readonly gasPrice: bigint }
  | { readonly maxFeePerGas: bigint; readonly maxPriorityFeePerGas: bigint };

/** By default, a replacement offers at most this multiple of the first price. */
export const CEILING_FACTOR = 2n;
/** Two such raises stay just below the default ceiling, so a hardware wallet asks for at most two more signatures. */
const RAISE_PERCENT = 140n;
/** Transaction pools accept a replacement only if it offers this much of both the price and the tip. */
const REPLACEMENT_PERCENT = 110n;

export const larger = (first: bigint, second: bigint): bigint => (first > second ? first : second);
const smaller = (first: bigint, second: bigint): bigint => (first < second ? first : second);

/** Returns the maximum price per unit of gas. */
export const priceOf = (fees: Fees): bigint => ("gasPrice" in fees ? fees.gasPrice : fees.maxFeePerGas);

/** Returns the most that the block's producer gets per unit of gas. */
export const tipOf = (fees: Fees): bigint => ("gasPrice" in fees ? fees.gasPrice : fees.maxPriorityFeePerGas);

/** Returns true if a transaction pool accepts `next` as a replacement for `offered`. */
export function outbids(next: Fees, offered: Fees): boolean {
  const isEnough = (part: (fees: Fees) => bigint): boolean =>
    part(next) > part(offered) && 100n * part(next) >= REPLACEMENT_PERCENT * part(offered);
  return isEnough(priceOf) && isEnough(tipOf);
}

/**
 * Returns the fees for a replacement, which are at least those `wanted` if the ceiling allows it. Returns undefined if
 * the ceiling leaves no room for one.
 */
export function raised(offered: Fees, wanted: Fees, ceiling: bigint): Fees | undefined {
  const raise = (part: (fees: Fees) => bigint): bigint =>
    smaller(larger((part(offered) * RAISE_PERCENT) / 100n + 1n, part(wanted)), ceiling);
  const price = raise(priceOf);
  const next =
    "gasPrice" in offered ? { gasPrice: price } : { maxFeePerGas: price, maxPriorityFeePerGas: raise(tipOf) };
  return outbids(next, offered) ? next : undefined;
}

/** Returns the lowest fees that replace `rival`, or those `wanted` if they are higher. */
export function outbidding(rival: Fees, wanted: Fees = rival): Fees {
  const raise = (part: (fees: Fees) => bigint): bigint =>
    larger((part(rival) * REPLACEMENT_PERCENT) / 100n + 1n, part(wanted));
  const price = raise(priceOf);
  return "gasPrice" in wanted ? { gasPrice: price } : { maxFeePerGas: price, maxPriorityFeePerGas: raise(tipOf) };
}
