import { keccak256 } from "ethers";
import { bytesToHex, hexToBytes } from "../../protocol/hex";

const HALF_ORDER = hexToBytes("0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0");
const BYTES = 64;
const S_AT = 32;
const PARITY_BIT = 0x80;

/** An ECDSA signature split into its 64 bytes `r ‖ s` and the y-parity that is needed to recover the public key. */
export interface SplitSignature {
  readonly rs: Uint8Array;
  readonly parity: 0 | 1;
}

/**
 * Encodes a signature in the compact format of EIP-2098. The y-parity is stored in the highest bit of `s`, which is
 * always zero in a low `s` value.
 */
export function joinSignature(rs: Uint8Array, parity: number): string {
  const joined = rs.slice();
  if (parity === 1) joined[S_AT] = (joined[S_AT] as number) | PARITY_BIT;
  return bytesToHex(joined);
}

/**
 * Decodes a compact signature (EIP-2098). Returns `undefined` if it is not 64 bytes long or has a high `s` value,
 * because the contracts reject such signatures.
 */
export function splitSignature(signature: string): SplitSignature | undefined {
  const rs = bytesOf(signature);
  if (rs?.length !== BYTES) return undefined;
  const top = rs[S_AT] as number;
  rs[S_AT] = top & ~PARITY_BIT;
  return isHigh(rs.subarray(S_AT)) ? undefined : { rs, parity: top < PARITY_BIT ? 0 : 1 };
}

/**
 * Returns the lowercase address of a 65-byte uncompressed public key. This is faster than `computeAddress` in ethers,
 * which decompresses every key first.
 */
export function addressOfKey(publicKey: Uint8Array): string {
  return `0x${keccak256(publicKey.subarray(1)).slice(-40)}`;
}

function bytesOf(text: string): Uint8Array | undefined {
  try {
    return hexToBytes(text);
  } catch {
    return undefined;
  }
}

function isHigh(s: Uint8Array): boolean {
  const differing = s.findIndex((byte, index) => byte !== HALF_ORDER[index]);
  return differing >= 0 && (s[differing] as number) > (HALF_ORDER[differing] as number);
}
