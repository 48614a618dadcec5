const DIGITS = "0123456789abcdef";
const PAIRS = Array.from({ length: 256 }, (_, byte) => `${DIGITS[byte >> 4]}${DIGITS[byte & 15]}`);
const NOT_A_DIGIT = 255;

/** Digit values by character code. */
const WORTH = Uint8Array.from({ length: 128 }, (_, code) => {
  const worth = DIGITS.indexOf(String.fromCharCode(code).toLowerCase());
  return worth < 0 ? NOT_A_DIGIT : worth;
});

function worthOf(text: string, at: number): number {
  return WORTH[text.charCodeAt(at)] ?? NOT_A_DIGIT;
}

/**
 * Decodes a hex string such as `0x04ff`, and throws a `RangeError` if it is invalid. Like {@link bytesToHex}, it uses a
 * lookup table, because ethers' `getBytes` and `hexlify` would take as much time per state as the signatures do.
 */
export function hexToBytes(text: string): Uint8Array {
  const length = (text.length - 2) / 2;
  if (!text.startsWith("0x") || !Number.isInteger(length)) {
    throw new RangeError(`expected 0x-prefixed hex of even length: ${text}`);
  }
  const bytes = new Uint8Array(length);
  for (let index = 0; index < length; index++) {
    const high = worthOf(text, 2 + 2 * index);
    const low = worthOf(text, 3 + 2 * index);
    if (high === NOT_A_DIGIT || low === NOT_A_DIGIT) throw new RangeError(`invalid hex string: ${text}`);
    bytes[index] = high * 16 + low;
  }
  return bytes;
}

/**
 * Returns true if the text is 0x-prefixed hex with a whole number of bytes, such as `0x04ff`. It runs in linear time
 * for any length, because some inputs come from untrusted clients. A repeated group such as `([0-9a-f]{2})*` would use
 * stack space for each byte, and throw a `RangeError` for inputs of 5 MB or more.
 */
export function isHexBytes(text: string): boolean {
  return text.length % 2 === 0 && /^0x[0-9a-fA-F]*$/.test(text);
}

/** Encodes bytes as lowercase hex with `0x`. */
export function bytesToHex(bytes: Uint8Array): string {
  let text = "0x";
  for (const byte of bytes) text += PAIRS[byte];
  return text;
}

/** Encodes a number below 2^256 as a 32-byte word: `0x` and 64 digits. */
export function wordToHex(value: bigint): string {
  return `0x${value.toString(16).padStart(64, "0")}`;
}
