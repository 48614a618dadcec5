import { nodeSignatures } from "../../sdk/keys/nativeSignatures";

const SIGNATURES = nodeSignatures();

/**
 * Returns true if `signature` is the 64-byte EIP-2098 signature of `digest` by the address `signer`. Like the contracts,
 * it rejects a high `s` value (EIP-2). It uses libsecp256k1, because a relayer verifies every signature of its peers.
 * It recovers the signer, because verifying against a known public key would accept the wrong parity.
 */
export const isSignatureOf = (signer: string, digest: string, signature: string): boolean =>
  SIGNATURES.recover(digest, signature) === signer.toLowerCase();
