/** Returns how a game ended for one seat, given each seat's share of the pot. */
export function placeOf(shares: readonly number[], seat: number): "won" | "drawn" | "lost" {
  const own = shares[seat] ?? 0;
  const best = Math.max(...shares.filter((_, at) => at !== seat));
  return own === best ? "drawn" : own > best ? "won" : "lost";
}
