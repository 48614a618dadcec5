import type { ItemId } from "../../../sdk/layer2/terms";
import type { LeafNamed, SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Guest } from "../../../sdk/site/guest";
import { ServerError } from "../../../sdk/site/server";
import { apiOf } from "../../../sdk/site/siteLedger";
import { remembered } from "../account/remembered";
import { readyNetwork, server } from "../shell/networkState";
import { useReading, type Reading } from "../shell/readings";

/** Pages of an account's items that are read; strangers can add any number. */
const PAGES = 4;

export type HeldItem = LeafNamed<"Item">;

async function itemsIn(api: SequencerApi, account: number): Promise<readonly HeldItem[]> {
  const found: HeldItem[] = [];
  for (let [count, after] = [0, 0 as number | undefined]; count < PAGES && after !== undefined; count++) {
    const page = await api.itemsOf(account, after);
    found.push(...page.leaves.filter((leaf) => leaf.kind === "Item").filter(({ amount }) => amount > 0n));
    after = page.next;
  }
  return found;
}

/** Reads an owner's items on layer 2. Default: the player who is signed in. */
export function useItems(owner = remembered.value?.address.toLowerCase()): Reading<readonly HeldItem[]> {
  return useReading(`items ${owner}`, () => readItems(owner), { topics: [owner] });
}

export async function readItems(owner: string | undefined): Promise<readonly HeldItem[]> {
  const api = apiOf(server);
  const accounts = owner === undefined || readyNetwork() === undefined ? [] : await api.accountsOf(owner);
  return (await Promise.all(accounts.map(({ index }) => itemsIn(api, index)))).flat();
}

/** Finds an item in the account that plays. Throws ServerError `NO_ITEM`. */
export async function ownItem({ api, account }: Guest, id: bigint): Promise<ItemId> {
  const item = (await itemsIn(api, account.index)).find((each) => each.id === id);
  if (item === undefined) throw new ServerError("NO_ITEM");
  return item;
}
