/** A recipient and its amount in wei. */
export interface AirdropEntry {
  readonly account: string;
  readonly amount: bigint;
}

/** What a recipient needs in order to claim, as `GET /airdrops/:account` returns it. */
export interface AirdropClaim {
  /** The entry's position in the list. */
  readonly index: number;
  readonly account: string;
  /** The amount in wei, as a decimal string. */
  readonly amount: string;
  /** The sibling hashes, from the leaf up to the root. */
  readonly proof: readonly string[];
  readonly root: string;
}
