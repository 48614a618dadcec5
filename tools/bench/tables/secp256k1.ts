import { createRequire } from "node:module";

interface Secp256k1 {
  publicKeyCreate(secret: Uint8Array): Uint8Array;
  ecdsaSign(digest: Uint8Array, secret: Uint8Array): { readonly signature: Uint8Array; readonly recid: number };
  ecdsaRecover(signature: Uint8Array, recid: number, digest: Uint8Array, isCompressed: boolean): Uint8Array;
}

/** The native library without the SDK's wrapper, so that the yardstick contains none of the code that it measures. */
export const secp256k1 = createRequire(__filename)("secp256k1/bindings.js") as Secp256k1;
