import { includesBot, type BotRoster } from "../../../protocol/api/bots";
import type { GameStats } from "../../../protocol/api/indexerApi";
import { readAssetId } from "../../../protocol/game/assetId";
import type { Leaf } from "../../../protocol/layer2/ledger/leaves";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import type { Changes } from "../changes";
import { collectionId, plus } from "../entities";

// These functions record what a studio sees in `cos-gamenet earnings`. The totals outlast the layer 2 history.

export const NO_STATS: GameStats = { players: 0, tables: 0, itemsSold: "0", salesWei: "0" };

const gameOfItem = (id: bigint): number => Number(readAssetId(id)?.gameId ?? 0);

/** Counts a finished table, and those of its players who are new to the game. Bots are not counted as players. */
export function countTable(changes: Changes, firstId: number, seats: readonly string[], bots: BotRoster): void {
  changes.update("gameStats", firstId, (stats = NO_STATS) => ({ ...stats, tables: stats.tables + 1 }));
  for (const owner of seats.filter((each) => !includesBot({ bots }, [each]))) {
    changes.update("gamePlayer", `${firstId}:${owner}`, (isKnown) => {
      if (!isKnown) {
        changes.update("gameStats", firstId, (stats = NO_STATS) => ({ ...stats, players: stats.players + 1 }));
      }
      return true;
    });
  }
}

/** A purchase of `amount` of an item, at `price` each. */
export interface Sale {
  readonly id: bigint;
  readonly amount: bigint;
  readonly price: bigint;
  readonly asset: number;
}

export function countSale(changes: Changes, { id, amount, price, asset }: Sale): void {
  changes.update("gameStats", gameOfItem(id), (stats = NO_STATS) => ({
    ...stats,
    itemsSold: plus(stats.itemsSold, amount),
    salesWei: plus(stats.salesWei, asset === ASSET.BNB ? amount * price : 0n),
  }));
}

/** Records a leaf if it withdraws a game's fees or royalties. Anyone can create one, so a studio must be able to find it. */
export function recordCollection(changes: Changes, index: number, leaf: Leaf | undefined): void {
  if (leaf?.kind !== "FeeExit" && leaf?.kind !== "MarketExit") return;
  const [gameId, fees, royalties, item] =
    leaf.kind === "FeeExit"
      ? [Number(leaf.gameId), leaf.amount, 0n, undefined]
      : [gameOfItem(leaf.id), leaf.fees, leaf.royalties, `${leaf.id}`];
  const collection = { index, asset: leaf.asset, fees: `${fees}`, royalties: `${royalties}`, item };
  // While a database is being rebuilt, the payout on layer 1 can be indexed first.
  changes.update("claim", index, (claim) => {
    if (claim === undefined) changes.set("collection", collectionId(gameId, index), collection);
    return claim;
  });
}
