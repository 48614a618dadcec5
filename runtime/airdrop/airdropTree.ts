import { getAddress, getBytes, hexlify, keccak256 } from "ethers";
import type { AirdropClaim } from "../../protocol/token/airdrop";
import type { AirdropEntries } from "./airdropEntries";

export type Keccak256 = (bytes: Uint8Array) => Uint8Array;

const HASH_BYTES = 32;
/** Where a leaf's encoding has the last four bytes of its index, and its account. */
const AT = { index: 28, account: 44, end: 96 } as const;

/**
 * The Merkle tree of an airdrop round, as docs/specification/token-and-staking.md defines it. It keeps only the hashes
 * above the leaves, and collects a proof when it is asked for.
 */
export class AirdropTree {
  readonly root: string;
  /** The hashes of each level, starting with the parents of the leaves. */
  private readonly levels: Uint8Array[] = [];
  private readonly encoded = Buffer.alloc(AT.end);
  private readonly pair = new Uint8Array(2 * HASH_BYTES);

  /** @param hash Pass the result of `createKeccak256` for a long list. */
  constructor(
    readonly entries: AirdropEntries,
    private readonly hash: Keccak256 = (bytes) => getBytes(keccak256(bytes)),
  ) {
    if (entries.length === 0) throw new RangeError("an airdrop must have at least one entry");
    for (let height = 0; this.widthOf(height) > 1; height++) {
      const width = this.widthOf(height + 1);
      const level = new Uint8Array(width * HASH_BYTES);
      for (let at = 0; at < width; at++) level.set(this.parent(height, 2 * at), at * HASH_BYTES);
      this.levels.push(level);
    }
    this.root = hexlify(this.node(this.levels.length, 0));
  }

  /** Returns undefined if the account is not on the list. */
  claimOf(account: string): AirdropClaim | undefined {
    const index = this.entries.indexOf(account);
    if (index === undefined) return undefined;
    const proof = this.levels.flatMap((_, height) => {
      const sibling = (index >> height) ^ 1;
      return sibling < this.widthOf(height) ? [hexlify(this.node(height, sibling))] : [];
    });
    const entry = this.entries.at(index);
    return { index, account: getAddress(entry.account), amount: `${entry.amount}`, proof, root: this.root };
  }

  private widthOf(height: number): number {
    return ((this.entries.length - 1) >> height) + 1;
  }

  private node(height: number, at: number): Uint8Array {
    if (height === 0) return this.leaf(at);
    return (this.levels[height - 1] as Uint8Array).subarray(at * HASH_BYTES, (at + 1) * HASH_BYTES);
  }

  /** A leaf is hashed twice, so that no inner node can pass as one. */
  private leaf(index: number): Uint8Array {
    this.encoded.writeUInt32BE(index, AT.index);
    this.encoded.set(this.entries.bytesOf(index), AT.account);
    return this.hash(this.hash(this.encoded));
  }

  /** Hashes two siblings in ascending order. A node without a sibling moves up unchanged. */
  private parent(height: number, left: number): Uint8Array {
    const one = this.node(height, left);
    if (left + 1 === this.widthOf(height)) return one;
    const other = this.node(height, left + 1);
    const differsAt = one.findIndex((byte, at) => byte !== other[at]);
    const isAscending = (one[differsAt] ?? 0) < (other[differsAt] ?? 0);
    this.pair.set(isAscending ? one : other);
    this.pair.set(isAscending ? other : one, HASH_BYTES);
    return this.hash(this.pair);
  }
}
