import { sha256 } from "ethers";
import { hexToBytes } from "../hex";

/** Identifies a contract's runtime code, whatever values its constructor gave to its immutables. */
export interface CodeFingerprint {
  /** The SHA-256 hash of the runtime code, with zeros in place of the immutables. */
  readonly hash: string;
  /** The offset of each word of the code that holds an immutable, in ascending order. */
  readonly immutables: readonly number[];
}

const WORD_BYTES = 32;

/** Returns true if the runtime code of a deployed contract has this fingerprint. */
export function hasFingerprint(code: string, { hash, immutables }: CodeFingerprint): boolean {
  const masked = hexToBytes(code);
  for (const offset of immutables) masked.fill(0, offset, offset + WORD_BYTES);
  return sha256(masked) === hash;
}
