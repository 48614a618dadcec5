/** The fields of a leaf that holds earnings: a game, a market, or what was collected from one. */
type Earning =
  | { readonly kind: "Game"; readonly gameId: bigint; readonly fees: bigint }
  | { readonly kind: "FeeExit"; readonly gameId: bigint; readonly amount: bigint }
  | { readonly kind: "Market" | "MarketExit"; readonly id: bigint; readonly royalties: bigint; readonly fees: bigint };

/** Returns a leaf's earnings in its asset, and their source in words. */
export function earningsOf(leaf: Earning): { readonly amount: bigint; readonly earner: string } {
  if ("id" in leaf) return { amount: leaf.royalties + leaf.fees, earner: `the market of item ${leaf.id}` };
  return { amount: leaf.kind === "Game" ? leaf.fees : leaf.amount, earner: `game ${leaf.gameId}` };
}
