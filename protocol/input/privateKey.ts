import { InputError } from "./inputError";
import { requireText } from "./text";

/** The order of secp256k1. Every Hardhat command loads this file, and importing ethers would slow them all down. */
const CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

function flawOf(digits: string): string | undefined {
  if (/^\p{L}+(\s+\p{L}+){11,23}$/u.test(digits)) {
    return "It looks like a recovery phrase. Export one account's private key from the wallet instead.";
  }
  if (/[^\da-f]/i.test(digits)) return "A key has 64 hex digits, with or without 0x, and nothing else.";
  if (digits.length !== 64) return `It has ${digits.length} hex digits instead of 64.`;
  const key = BigInt(`0x${digits}`);
  return key === 0n || key >= CURVE_ORDER ? "It is outside the range of secp256k1 keys." : undefined;
}

/** Parses a private key with or without 0x, which MetaMask omits. Returns it in lowercase with 0x. */
export function parsePrivateKey(text: string): string {
  const digits = requireText(text).replace(/^0x/i, "");
  const flaw = flawOf(digits);
  if (flaw !== undefined) throw new InputError("NOT_A_KEY", `not a private key. ${flaw}`);
  return `0x${digits.toLowerCase()}`;
}
