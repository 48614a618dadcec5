/** Cryptography that the ledger uses, injected so that each platform can use its fastest implementation. */
export interface LedgerCrypto {
  readonly keccak256: (bytes: Uint8Array) => Uint8Array;
  /** Recovers the 20-byte address of a 64-byte EIP-2098 signature; undefined if malformed or high-s. */
  readonly recover: (digest: Uint8Array, signature: Uint8Array) => Uint8Array | undefined;
}
