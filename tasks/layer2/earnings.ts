/**
 * The fields of a state leaf that holds earnings: a game, an item market, or a withdrawal of the fees collected from
 * either.
 */
type Earning =
  | { readonly kind: "Game"; readonly gameId: bigint; readonly fees: bigint }
  | { readonly kind: "FeeExit"; readonly gameId: bigint; readonly amount: bigint }
  | { readonly kind: "Market" | "MarketExit"; readonly id: bigint; readonly royalties: bigint; readonly fees: bigint };

/** Returns a leaf's earnings, in its asset, and a description of the game or market that earned them. */
export function earningsOf(leaf: Earning): { readonly amount: bigint; readonly earner: string } {
  if ("id" in leaf) return { amount: leaf.royalties + leaf.fees, earner: `the market of item ${leaf.id}` };
  return { amount: leaf.kind === "Game" ? leaf.fees : leaf.amount, earner: `game ${leaf.gameId}` };
}
