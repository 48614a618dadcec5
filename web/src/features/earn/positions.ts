import { timeOf } from "../../chain/chain";
import type { Found } from "../../chain/events";
import type { Position } from "../../chain/position";
import type { Site } from "../../chain/site";
import { delegationOffer, delegationsOf } from "./delegations";
import { airdropsOf, vestingsOf } from "./grants";
import { readPool } from "./pools";
import { revenueOf, stakeRow, stakesOf } from "./stakes";

/** The number of stakes that the Earn page shows at once. Each needs a request for every token with revenue. */
const STAKES_PER_PAGE = 10;

export interface PositionQuery {
  /** If false, only the newest hundred stakes of each pool are read. */
  readonly isFull: boolean;
  /** The page of stakes whose revenue and exact rewards are read, starting at 0. */
  readonly page?: number;
}

/** What an account has staked, delegated or been granted. */
export interface AccountPositions extends Found<Position> {
  /** True if a full query would find more. */
  readonly hasMore: boolean;
  /** The rows of the requested page. The first page also has those that are not stakes. */
  readonly shown: readonly Position[];
  readonly pages: number;
}

export async function readPositions(
  site: Site,
  account: string,
  { isFull, page = 0 }: PositionQuery,
): Promise<AccountPositions> {
  const now = await timeOf(site.home);
  const inPool = async (kind: "node" | "cos") => stakesOf(site, await readPool(site, kind, now), account, isFull);
  const [nodes, cos, ...grouped] = await Promise.all([
    inPool("node"),
    inPool("cos"),
    delegationOffer(site, now).then((offer) => delegationsOf(site, offer, account, now)),
    vestingsOf(site, account, now),
    airdropsOf(site, account, now),
  ]);
  // A stake that was withdrawn has no row, but may still be owed revenue.
  const stakes = [...nodes.rows, ...cos.rows].sort((one, other) => Number(one.isEmpty) - Number(other.isEmpty));
  const onPage = stakes.slice(page * STAKES_PER_PAGE, (page + 1) * STAKES_PER_PAGE);
  const [rows, revenue] = await Promise.all([
    Promise.all(stakes.map((stake) => stakeRow(site, account, stake, onPage.includes(stake)))),
    revenueOf(site, account, onPage),
  ]);
  const others = grouped.flat();
  const rowsOnPage = rows.slice(page * STAKES_PER_PAGE, (page + 1) * STAKES_PER_PAGE).flat();
  return {
    rows: [...rows.flat(), ...revenue, ...others],
    shown: [...rowsOnPage, ...revenue, ...(page === 0 ? others : [])],
    pages: Math.ceil(stakes.length / STAKES_PER_PAGE),
    hasMore: nodes.hasMore || cos.hasMore,
    isComplete: nodes.isComplete && cos.isComplete,
  };
}
