import type { LedgerAccount } from "../../sdk/layer2/ledgerAccount";
import type { LeafNamed, LeafPage } from "../../sdk/layer2/sequencerApi";
import { parseWhole } from "../parseValues";
import { TaskError } from "../taskError";
import { onLayer2 } from "./onLayer2";

type Item = LeafNamed<"Item">;

/** The first item in a list of pages that matches. */
export async function findItem(
  read: (after: number) => Promise<LeafPage>,
  matches: (item: Item) => boolean | Promise<boolean>,
): Promise<Item | undefined> {
  for (let after = 0; ;) {
    const { leaves, next } = await onLayer2(() => read(after));
    for (const leaf of leaves) if (leaf.kind === "Item" && (await matches(leaf))) return leaf;
    if (next === undefined || next <= after) return undefined;
    after = next;
  }
}

/** A leaf of the account with at least `pieces` of the item that `--item` names; for 0 pieces, one that is offered. */
export async function heldItem(account: LedgerAccount, text: string, pieces: bigint): Promise<Item> {
  const wanted = parseWhole("item", text);
  const item = await findItem(
    (after) => account.items(after),
    ({ id, amount, offer }) => id === wanted && (pieces === 0n ? offer !== undefined : amount >= pieces),
  );
  if (item !== undefined) return item;
  const lack = pieces === 0n ? "does not offer it" : `has no leaf with ${pieces} of it`;
  throw new TaskError(`--item ${text}: account ${account.index} ${lack} on layer 2`);
}
