import { same } from "../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import type { SignatureItem } from "./signatureBatch";

interface Known {
  readonly item: SignatureItem;
  readonly address: Uint8Array | undefined;
}

/** Maximum number of cached signers. The oldest are evicted first. */
const CAPACITY = 65_536;
/**
 * Number of digest bytes used as the cache key, the most that a JavaScript number holds exactly. Digests with the same
 * key overwrite each other.
 */
const KEY_BYTES = 6;

/**
 * A `LedgerCrypto` that caches signers recovered earlier, either during admission or in a worker thread. Each cache
 * entry is used once. Signatures that are not cached are recovered on demand, so results never depend on the cache.
 * It does not use `lru-cache`, which would clear its whole capacity each time that the cache runs empty.
 */
export class KnownSigners implements LedgerCrypto {
  readonly keccak256: LedgerCrypto["keccak256"];
  readonly pairs: LedgerCrypto["pairs"];
  private readonly known = new Map<number, Known>();

  constructor(
    private readonly crypto: LedgerCrypto,
    private readonly capacity = CAPACITY,
  ) {
    this.keccak256 = crypto.keccak256;
    this.pairs = crypto.pairs;
  }

  /** Number of cached signers. */
  get size(): number {
    return this.known.size;
  }

  /**
   * Caches recovered signers.
   * @param addresses One per item; undefined for an invalid signature.
   */
  learn(items: readonly SignatureItem[], addresses: readonly (Uint8Array | undefined)[]): void {
    for (const [i, item] of items.entries()) this.known.set(keyOf(item.digest), { item, address: addresses[i] });
    for (const key of this.known.keys()) {
      if (this.known.size <= this.capacity) return;
      this.known.delete(key);
    }
  }

  /** Removes and returns what is cached for exactly this digest and signature. */
  take(digest: Uint8Array, signature: Uint8Array): Pick<Known, "address"> | undefined {
    const key = keyOf(digest);
    const known = this.known.get(key);
    if (known === undefined || !same(known.item.digest, digest) || !same(known.item.signature, signature)) {
      return undefined;
    }
    this.known.delete(key);
    return known;
  }

  readonly recover = (digest: Uint8Array, signature: Uint8Array): Uint8Array | undefined => {
    const known = this.take(digest, signature);
    return known === undefined ? this.crypto.recover(digest, signature) : known.address;
  };
}

function keyOf(digest: Uint8Array): number {
  let key = 0;
  for (let i = 0; i < KEY_BYTES; i++) key = key * 256 + (digest[i] as number);
  return key;
}
