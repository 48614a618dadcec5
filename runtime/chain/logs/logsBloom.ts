import { keccak256 } from "ethers";

/**
 * Tests whether a logs bloom filter may contain an address or topic. False positives are possible, but false negatives
 * are not.
 */
export function bloomAdmits(bloom: string, value: string): boolean {
  const hash = keccak256(value);
  for (const pair of [0, 1, 2]) {
    const bit = Number.parseInt(hash.slice(2 + 4 * pair, 6 + 4 * pair), 16) & 2047;
    const nibble = Number.parseInt(bloom.charAt(2 + 511 - (bit >> 2)), 16);
    if ((nibble & (1 << (bit & 3))) === 0) return false;
  }
  return true;
}
