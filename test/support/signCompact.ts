import { hexlify, type BytesLike } from "ethers";
import type { ChannelKey } from "../../sdk/keys/channelKey";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";

const signatures = nodeSignatures();
const keys = new Map<string, ChannelKey>();

/**
 * Returns the same 64-byte signature as `SigningKey.sign(digest).compactSerialized` in ethers. It uses libsecp256k1 if
 * that is installed, which matters for tests that sign thousands of headers or transactions.
 */
export function signCompact({ privateKey }: { readonly privateKey: string }, digest: BytesLike): string {
  const key = keys.get(privateKey) ?? signatures.keyOf(privateKey);
  keys.set(privateKey, key);
  const signature = key.sign(hexlify(digest));
  if (typeof signature !== "string") throw new Error("Expected a local key to sign synchronously.");
  return signature;
}
