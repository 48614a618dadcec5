import type { IndexedLeaf, Layer2Revenue, Page, UnforwardedRevenue } from "../../../../protocol/api/indexerApi";
import type { IndexerStore } from "../../indexerStore";
import { leavesWhere } from "./batches";

/** Maximum number of games that are listed per contract and token. */
const MAX_GAMES = 50;
/** Number of leaves without an owner that one page covers. Most of them are finished sessions. */
export const SCANNED_LEAVES = 1_000;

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

/**
 * Lists the layer 2 leaves below the index `before` that hold unpaid fees. A page covers a fixed number of leaves, so it
 * can be empty although more follow.
 */
export async function layer2RevenueOf(store: IndexerStore, before: number): Promise<Page<Layer2Revenue>> {
  const newest = "owner = '' and leaf < ?";
  const [last] = await leavesWhere(store, `${newest} order by leaf desc limit 1 offset ${SCANNED_LEAVES - 1}`, [
    before,
  ]);
  const condition = `${newest} and leaf >= ? and body not like '%Session%' order by leaf desc`;
  const leaves = await leavesWhere(store, condition, [before, last?.index ?? 0]);
  return { rows: leaves.flatMap(feesIn), next: last && `${last.index}` };
}

function feesIn({ index, kind, fields, claimed }: IndexedLeaf): readonly Layer2Revenue[] {
  const fees = `${(kind === "FeeExit" ? fields.amount : fields.fees) ?? 0}`;
  if (fees === "0" || claimed !== undefined) return [];
  return [{ index, asset: Number(fields.asset), fees, isCollected: kind === "FeeExit" || kind === "MarketExit" }];
}
