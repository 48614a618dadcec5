/** A signature whose signer is to be recovered. */
export interface SignatureItem {
  /** 32 bytes. */
  readonly digest: Uint8Array;
  /** 64 bytes, EIP-2098. */
  readonly signature: Uint8Array;
}

/** Recovers the signers of signatures. */
export interface SignatureRecovery {
  /** Returns the signers in the order of `items`; undefined for a malformed or high-s signature. */
  recover(items: readonly SignatureItem[]): Promise<readonly (Uint8Array | undefined)[]>;
  /** Takes note of a signer that the caller has recovered itself, for whoever needs the same one later. */
  remember?(item: SignatureItem, address: Uint8Array | undefined): void;
}

const DIGEST_BYTES = 32;
/** Size of one packed item: the digest followed by the signature. */
const ITEM_BYTES = 96;
const ADDRESS_BYTES = 20;
/** Size of one packed result: a success flag byte followed by the address. */
const RESULT_BYTES = 1 + ADDRESS_BYTES;

/** Packs items into one buffer, so that they can be copied to another thread in a single operation. */
export function packItems(items: readonly SignatureItem[]): Uint8Array<ArrayBuffer> {
  const packed = new Uint8Array(ITEM_BYTES * items.length);
  for (const [i, { digest, signature }] of items.entries()) {
    if (digest.length !== DIGEST_BYTES || signature.length !== ITEM_BYTES - DIGEST_BYTES) {
      throw new RangeError(
        `cannot verify a signature: expected a digest of ${DIGEST_BYTES} bytes and a signature of ` +
          `${ITEM_BYTES - DIGEST_BYTES} bytes, but got ${digest.length} and ${signature.length} bytes`,
      );
    }
    packed.set(digest, ITEM_BYTES * i);
    packed.set(signature, ITEM_BYTES * i + DIGEST_BYTES);
  }
  return packed;
}

export function processItems(
  packed: Uint8Array,
  recover: (digest: Uint8Array, signature: Uint8Array) => Uint8Array | undefined,
): Uint8Array<ArrayBuffer> {
  const count = packed.length / ITEM_BYTES;
  const results = new Uint8Array(RESULT_BYTES * count);
  for (let i = 0; i < count; i++) {
    const item = packed.subarray(ITEM_BYTES * i, ITEM_BYTES * (i + 1));
    const address = recover(item.subarray(0, DIGEST_BYTES), item.subarray(DIGEST_BYTES));
    if (address === undefined) continue;
    results[RESULT_BYTES * i] = 1;
    results.set(address, RESULT_BYTES * i + 1);
  }
  return results;
}

export function unpackResults(results: Uint8Array): (Uint8Array | undefined)[] {
  return Array.from({ length: results.length / RESULT_BYTES }, (_, i) => {
    const start = RESULT_BYTES * i;
    return results[start] === 1 ? results.slice(start + 1, start + RESULT_BYTES) : undefined;
  });
}
