import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Signature, SigningKey, concat, getBytes, getBytesCopy, hexlify, type BytesLike } from "ethers";
import { isHexBytes } from "../../protocol/hex";

/** ethers' own conversions, before `useQuickEthers` replaces them. */
export const ORIGINAL = { getBytes, getBytesCopy, hexlify, concat };

const isHex = (value: unknown): value is string => typeof value === "string" && isHexBytes(value);
const bytesOf = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex.slice(2), "hex"));

/** The same conversions by Node's native hex. Anything unusual is left to ethers, with its errors. */
export const QUICK: typeof ORIGINAL = {
  getBytes: (value, name) => (isHex(value) ? bytesOf(value) : ORIGINAL.getBytes(value, name)),
  getBytesCopy: (value, name) => (isHex(value) ? bytesOf(value) : ORIGINAL.getBytesCopy(value, name)),
  hexlify: (value) =>
    isHex(value) ? value.toLowerCase() : `0x${Buffer.from(ORIGINAL.getBytes(value)).toString("hex")}`,
  concat: (values) => `0x${values.map((value) => QUICK.hexlify(value).slice(2)).join("")}`,
};

/**
 * Saves a test worker the time in which ethers parses hex digit by digit, and computes the same public keys again.
 * Processes that tests start use ethers as it is.
 */
export function useQuickEthers(): void {
  const conversions = join(dirname(require.resolve("ethers")), "utils/data.js");
  Object.assign(createRequire(__filename)(conversions) as object, QUICK);

  const { computePublicKey, recoverPublicKey } = SigningKey;
  const keys = new Map<string, string>();
  const once = (name: string, compute: () => string): string => {
    const key = keys.get(name) ?? compute();
    keys.set(name, key);
    return key;
  };
  SigningKey.computePublicKey = (key: BytesLike, compressed) =>
    once(`${hexlify(key)} ${compressed}`, () => computePublicKey(key, compressed));
  SigningKey.recoverPublicKey = (digest, signature) =>
    once(`${hexlify(digest)} ${JSON.stringify(Signature.from(signature))}`, () => recoverPublicKey(digest, signature));
}
