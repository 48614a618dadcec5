import type { UnforwardedRevenue } from "../../../../protocol/api/indexerApi";
import type { IndexerStore } from "../../indexerStore";

/** Maximum number of games that are listed per contract and token. */
const MAX_GAMES = 50;

/**
 * Lists the largest amounts of unforwarded revenue for each contract and token, largest first. The cost depends only on
 * the number of tokens, and revenue arises only in tokens that the revenue splitter allows.
 */
export async function unforwardedRevenueOf(store: IndexerStore): Promise<UnforwardedRevenue[]> {
  const found: UnforwardedRevenue[] = [];
  let [next] = (await store.entitiesUnder("unforwardedRank", "", "~", 1)).values();
  while (next !== undefined) {
    const prefix = `${next.contract}:${next.token}:`;
    found.push(...(await store.entitiesUnder("unforwardedRank", prefix, "~", MAX_GAMES)).values());
    [next] = (await store.entitiesUnder("unforwardedRank", "", prefix, 1)).values();
  }
  return found;
}
