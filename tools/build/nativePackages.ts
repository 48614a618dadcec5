/**
 * Packages with native code. They cannot be bundled, so the programs load them from `node_modules`, and a release
 * archive contains their builds for one platform. Each has a JavaScript fallback.
 */
export const NATIVE_PACKAGES = ["secp256k1", "@chainsafe/blst", "@crate-crypto/node-eth-kzg"] as const;
