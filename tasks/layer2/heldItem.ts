import type { L2Account } from "../../sdk/layer2/l2Account";
import type { LeafNamed, LeafPage } from "../../sdk/layer2/sequencerApi";
import { parseId } from "../parseValues";
import { TaskError } from "../taskError";
import { onLayer2 } from "./onLayer2";

type Item = LeafNamed<"Item">;

/** Yields the item leaves from every page of a paginated sequencer query. */
export async function* itemsIn(read: (after: number) => Promise<LeafPage>): AsyncGenerator<Item> {
  for (let after = 0; ;) {
    const { leaves, next } = await onLayer2(() => read(after));
    yield* leaves.filter((leaf) => leaf.kind === "Item");
    if (next === undefined || next <= after) return;
    after = next;
  }
}

/**
 * Finds an item leaf of the account that holds at least `amount` of the item given by `--item`. If `amount` is 0, it
 * finds a leaf that has a sale offer instead. Throws if there is none.
 */
export async function heldItem(account: L2Account, text: string, amount: bigint): Promise<Item> {
  const wanted = parseId("item", text);
  for await (const item of itemsIn((after) => account.items(after))) {
    if (item.id === wanted && (amount === 0n ? item.offer !== undefined : item.amount >= amount)) return item;
  }
  const lack = amount === 0n ? "has no offer for this item" : `does not hold ${amount} of this item in a single leaf`;
  throw new TaskError(`--item ${text}: account ${account.index} ${lack} on layer 2`);
}
