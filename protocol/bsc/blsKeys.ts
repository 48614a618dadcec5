import { bls12_381 } from "@noble/curves/bls12-381.js";

/**
 * The BLS signature domain of BSC's validator votes. Public keys are in G1 (48 bytes) and signatures in G2 (96 bytes).
 * Validators prove possession of their keys when they register.
 */
export const BLS_DOMAIN = "BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_";

/** The parsed BLS keys of one validator set. */
export interface BlsKeys {
  /**
   * For each validator, whether its key can be used to vote. A key is unusable if it is the point at infinity or not in
   * the correct subgroup.
   */
  readonly usable: readonly boolean[];
  /** Returns true if `signature` is the aggregate of exactly these members' signatures over `message`. */
  verify(members: readonly number[], message: Uint8Array, signature: Uint8Array): boolean;
}

/** Parses the BLS public keys of a validator set, which are 48 bytes each. */
export type ParseBlsKeys = (keys: readonly Uint8Array[]) => BlsKeys;

/**
 * A pure JavaScript BLS implementation, for browsers and for machines without the native library. It takes about 29 ms
 * to verify a signature.
 */
export const parseKeysInJavaScript: ParseBlsKeys = (keys) => {
  const points = keys.map((key) => {
    try {
      const point = bls12_381.G1.Point.fromBytes(key);
      return point.is0() ? undefined : point;
    } catch {
      return undefined;
    }
  });
  return {
    usable: points.map((point) => point !== undefined),
    verify(members, message, signature) {
      const { longSignatures: bls } = bls12_381;
      const voters = members.flatMap((member) => points[member] ?? []);
      if (voters.length === 0 || voters.length < members.length) return false;
      try {
        const point = bls12_381.G2.Point.fromBytes(signature);
        return bls.verify(point, bls.hash(message, BLS_DOMAIN), bls.aggregatePublicKeys(voters));
      } catch {
        return false;
      }
    },
  };
};
