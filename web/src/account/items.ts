import type { ItemId } from "../../../sdk/layer2/terms";
import { firstItems, type LeafNamed, type SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import { ServerError } from "../../../sdk/site/server";
import { apiOf } from "../../../sdk/site/siteL2";
import { readyNetwork, server } from "../chain/networkState";

export type HeldItem = LeafNamed<"Item">;

async function itemsIn(api: SequencerApi, account: number): Promise<readonly HeldItem[]> {
  const { rows } = await firstItems((after) => api.itemsOf(account, after));
  return rows.filter(({ amount }) => amount > 0n);
}

/** Reads an owner's items on layer 2. */
export async function readItems(owner: string | undefined): Promise<readonly HeldItem[]> {
  const api = apiOf(server);
  const accounts = owner === undefined || readyNetwork() === undefined ? [] : await api.accountsOf(owner);
  return (await Promise.all(accounts.map(({ index }) => itemsIn(api, index)))).flat();
}

/**
 * Finds an item in the L2 account that the player plays with.
 * @throws ServerError `NO_ITEM` if that account does not hold the item.
 */
export async function ownItem({ api, account }: PlayerAccount, id: bigint): Promise<ItemId> {
  const item = (await itemsIn(api, account.index)).find((each) => each.id === id);
  if (item === undefined) throw new ServerError("NO_ITEM");
  return item;
}
