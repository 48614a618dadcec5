import { secp256k1 } from "@noble/curves/secp256k1.js";
import { getAddress } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import type { ChannelKey, Signatures } from "./channelKey";
import { addressOfKey, joinSignature, splitSignature } from "./compactSignature";

/** Signatures in JavaScript, for browsers and for Node without the native module. */
export const nobleSignatures: Signatures = {
  keyOf(secret: string): ChannelKey {
    const key = hexToBytes(secret);
    return {
      address: getAddress(addressOfKey(secp256k1.getPublicKey(key, false))),
      sign(digest) {
        const signed = secp256k1.sign(hexToBytes(digest), key, { prehash: false, format: "recovered" });
        return joinSignature(signed.subarray(1), signed[0] as number);
      },
    };
  },
  recover: recoverByNoble,
};

/** Recovers a lowercase address; undefined for a signature that the contracts refuse. */
export function recoverByNoble(digest: string, signature: string): string | undefined {
  const split = splitSignature(signature);
  if (split === undefined) return undefined;
  try {
    const parsed = secp256k1.Signature.fromBytes(split.rs, "compact").addRecoveryBit(split.parity);
    return addressOfKey(parsed.recoverPublicKey(hexToBytes(digest)).toBytes(false));
  } catch {
    return undefined;
  }
}
