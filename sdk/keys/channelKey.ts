/**
 * A key that signs raw digests, such as channel states or, through `keySigner`, layer 2 transactions. It needs no funds
 * and sends no transactions itself. Create one with `Signatures.keyOf`.
 */
export interface ChannelKey {
  /** The key's address. In a state channel, this is the participant's `signer`. */
  readonly address: string;
  /** Signs a 32-byte digest, and returns the 64-byte compact signature (EIP-2098). Both are 0x-prefixed hex. */
  sign(digest: string): string | Promise<string>;
}

/** An implementation of ECDSA over secp256k1. Use `nobleSignatures` in browsers, and `nodeSignatures()` in Node.js. */
export interface Signatures {
  /** Creates a key from a 32-byte private key, given as 0x-prefixed hex. */
  keyOf(secret: string): ChannelKey;
  /**
   * Recovers the signer of a digest from a 64-byte compact signature (EIP-2098). Both are 0x-prefixed hex.
   *
   * @returns The signer's address in lower case, or `undefined` for a signature that the contracts would reject because
   *   it is malformed, has a high `s` value, or cannot be recovered.
   */
  recover(digest: string, signature: string): string | undefined;
}
