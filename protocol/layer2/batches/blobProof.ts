import { bls12_381 } from "@noble/curves/bls12-381.js";
import { concat, sha256, toBeHex, toUtf8Bytes } from "ethers";
import { bytesToHex, hexToBytes } from "../../hex";
import { BLOB_BYTES, ELEMENTS_PER_BLOB, pointOf } from "./blobs";

/**
 * The secret of the KZG ceremony multiplied by the generator of G2. This is the only point of the trusted setup that a
 * verifier needs.
 */
export const SECRET_IN_G2 =
  "0xb5bfd7dd8cdeb128843bc287230af38926187075cbfbefa81009a2ce615ac53d2914e5870cb452d2afaaab24f3499f72" +
  "185cbfee53492714734429b7b38608e23926c911cceceac9a36851477ba4c60b087041de621000edc98edada20c1def2";
const CHALLENGE_DOMAIN = "FSBLOBVERIFY_V1_";

const { G1, G2 } = bls12_381;
const { Fr, Fp12 } = bls12_381.fields;

/**
 * Computes the Fiat-Shamir challenge, which is the point at which a blob's KZG proof evaluates the polynomial. The
 * point is derived from the blob, so an attacker cannot construct a blob to fit a known point.
 */
export function challengeOf(blob: Uint8Array, commitment: Uint8Array): bigint {
  const head = hexToBytes(concat([toUtf8Bytes(CHALLENGE_DOMAIN), toBeHex(ELEMENTS_PER_BLOB, 16)]));
  return Fr.create(BigInt(sha256(Uint8Array.from([...head, ...blob, ...commitment]))));
}

/**
 * Returns true if the KZG proof shows that the commitment belongs to the blob. Equivalent to `verify_blob_kzg_proof` in
 * EIP-4844.
 */
export function isBlobOf(blob: Uint8Array, commitment: Uint8Array, proof: Uint8Array): boolean {
  if (blob.length !== BLOB_BYTES || commitment.length !== 48 || proof.length !== 48) return false;
  const elements = Array.from({ length: ELEMENTS_PER_BLOB }, (_, i) =>
    BigInt(bytesToHex(blob.subarray(32 * i, 32 * (i + 1)))),
  );
  // Reject non-canonical elements, because adding the modulus changes the bytes but not the commitment.
  if (elements.some((element) => element >= Fr.ORDER)) return false;
  const [committed, quotient] = [commitment, proof].map(pointInG1);
  if (committed === undefined || quotient === undefined) return false;
  const point = challengeOf(blob, commitment);
  // p(s) − p(z) = q(s) · (s − z), rearranged so that all multiplications are in G1.
  const left = committed
    .subtract(G1.Point.BASE.multiplyUnsafe(valueAt(elements, point)))
    .add(quotient.multiplyUnsafe(point));
  if (left.is0() || quotient.is0()) return left.is0() && quotient.is0();
  const pairs = [
    { g1: left, g2: G2.Point.BASE },
    { g1: quotient.negate(), g2: G2.Point.fromBytes(hexToBytes(SECRET_IN_G2)) },
  ];
  return Fp12.eql(bls12_381.pairingBatch(pairs), Fp12.ONE);
}

/** Parses a G1 point. Returns undefined if the bytes do not encode a point in the correct subgroup. */
function pointInG1(bytes: Uint8Array) {
  try {
    return G1.Point.fromBytes(bytes);
  } catch {
    return undefined;
  }
}

/** Evaluates a blob's polynomial by the barycentric formula. */
function valueAt(elements: readonly bigint[], point: bigint): bigint {
  // Accumulating the sum as a fraction avoids a field inversion per element. The final denominator is point^4096 − 1,
  // which cancels out of the formula.
  let numerator = 0n;
  let denominator = 1n;
  for (const [index, element] of elements.entries()) {
    const root = pointOf(index);
    const distance = Fr.sub(point, root);
    numerator = Fr.create(numerator * distance + element * root * denominator);
    denominator = Fr.mul(denominator, distance);
  }
  return Fr.div(numerator, BigInt(ELEMENTS_PER_BLOB));
}
