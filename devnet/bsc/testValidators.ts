import { createRequire } from "node:module";
import { bls12_381 } from "@noble/curves/bls12-381.js";
import { id } from "ethers";
import { BLS_DOMAIN } from "../../protocol/bsc/blsKeys";

/** A validator with a publicly known key, for tests only. */
export interface TestValidator {
  readonly address: string;
  readonly blsKey: Uint8Array;
  readonly secret: bigint;
}

const ORDER = bls12_381.fields.Fr.ORDER;

const secretBytes = (secret: bigint): Uint8Array => Buffer.from(secret.toString(16).padStart(64, "0"), "hex");

interface Signing {
  publicKey(secret: bigint): Uint8Array;
  sign(secret: bigint, message: Uint8Array): Uint8Array;
}

const inJavaScript: Signing = {
  publicKey: (secret) => bls12_381.longSignatures.getPublicKey(secretBytes(secret)).toBytes(),
  sign(secret, message) {
    const { longSignatures: bls } = bls12_381;
    return bls.sign(bls.hash(message, BLS_DOMAIN), secretBytes(secret)).toBytes();
  },
};

function compiled(): Signing | undefined {
  try {
    const { SecretKey } = createRequire(__filename)("@chainsafe/blst") as typeof import("@chainsafe/blst");
    return {
      publicKey: (secret) => SecretKey.fromBytes(secretBytes(secret)).toPublicKey().toBytes(),
      sign: (secret, message) => SecretKey.fromBytes(secretBytes(secret)).sign(message).toBytes(),
    };
  } catch {
    return undefined;
  }
}

const signing = compiled() ?? inJavaScript;

/** Returns validators `first` to `first + count - 1`, sorted by address as on BSC. */
export function testValidators(first: number, count: number): readonly TestValidator[] {
  return Array.from({ length: count }, (_, index) => {
    const name = `test validator ${first + index} of a local chain`;
    const secret = BigInt(id(name)) % ORDER;
    return { address: `0x${id(`${name}: address`).slice(-40)}`, blsKey: signing.publicKey(secret), secret };
  }).sort((a, b) => (a.address < b.address ? -1 : 1));
}

/** Returns the validators' aggregate signature over a message, computed as one signature by the sum of their keys. */
export function aggregateSignature(validators: readonly TestValidator[], message: Uint8Array): Uint8Array {
  return signing.sign(
    validators.reduce((sum, { secret }) => (sum + secret) % ORDER, 0n),
    message,
  );
}
