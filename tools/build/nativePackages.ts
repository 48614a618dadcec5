/**
 * Packages with native code. They cannot be bundled, so the programs load them from `node_modules`, and a release
 * archive contains their builds for one platform. Only `libsql` is required: the others have JavaScript fallbacks.
 */
export const NATIVE_PACKAGES = ["libsql", "secp256k1", "@chainsafe/blst", "@crate-crypto/node-eth-kzg"] as const;
