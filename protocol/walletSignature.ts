const ORDER = 0xffff_ffff_ffff_ffff_ffff_ffff_ffff_fffe_baae_dce6_af48_a03b_bfd2_5e8c_d036_4141n;
const PARITY_BIT = 255n;
/** The lowest `v` that also encodes a chain ID, as in EIP-155. */
const FIRST_CHAIN_V = 35;

/** Returns the parity that `v` stands for, or undefined if it marks another kind of signature, as a Safe's do. */
function parityOf(v: number): number | undefined {
  if (v >= FIRST_CHAIN_V) return (v - FIRST_CHAIN_V) % 2;
  return [0, 1, 27, 28].includes(v) ? v % 27 : undefined;
}

/** Reads the `s` and the parity of 64 bytes (EIP-2098) or 65 bytes. */
function partsOf(digits: string): readonly [s: bigint, parity: number | undefined] {
  const word = BigInt(`0x${digits.slice(64, 128)}`);
  if (digits.length === 130) return [word, parityOf(Number.parseInt(digits.slice(128), 16))];
  return [BigInt.asUintN(Number(PARITY_BIT), word), Number(word >> PARITY_BIT)];
}

/**
 * Converts a wallet's signature to the one form that the contracts accept: 65 bytes, a low `s`, and a `v` of 27 or 28.
 * Any other bytes are a contract account's own format, and stay as they are.
 * @returns Lowercase hex, or undefined if the response is not a signature at all.
 */
export function normalizedSignature(response: unknown): string | undefined {
  const digits = typeof response === "string" ? response.toLowerCase().replace(/^0x/, "") : "";
  if (!/^[\da-f]+$/.test(digits) || digits.length % 2 === 1) return undefined;
  if (digits.length !== 128 && digits.length !== 130) return `0x${digits}`;
  const [s, parity] = partsOf(digits);
  if (parity === undefined || s === 0n || s >= ORDER) return `0x${digits}`;
  const isHigh = s > ORDER / 2n;
  const low = isHigh ? ORDER - s : s;
  const v = 27 + (isHigh ? 1 - parity : parity);
  return `0x${digits.slice(0, 64)}${low.toString(16).padStart(64, "0")}${v.toString(16)}`;
}
