import { includesBot } from "../api/bots";

/** The reason why a game earns no rating, tournament points or quest progress. */
export type UncountedReason = "bot" | "guest" | "sameOwner";

/**
 * Returns why a game between these owners does not count, or undefined if it counts. The indexer, the sponsor and the
 * result card all call this, so that they agree.
 * @param hasGuest True if the game started with a guest in one of its seats.
 */
export function whyUncounted(
  site: Parameters<typeof includesBot>[0],
  owners: readonly string[],
  hasGuest: boolean,
): UncountedReason | undefined {
  if (includesBot(site, owners)) return "bot";
  if (hasGuest) return "guest";
  return new Set(owners).size < owners.length ? "sameOwner" : undefined;
}
