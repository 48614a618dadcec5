import { signal } from "@preact/signals";
import { homeChain } from "../../chain/deployedApps";
import { server } from "../../chain/networkState";
import { plural, t } from "../../ui/language";

const MAX_LISTED = 3;

const names = signal<ReadonlyMap<string, string>>(new Map());
const requested = new Set<string>();

async function loadName(id: string): Promise<void> {
  const { itemName } = await import("../../chain/itemName");
  const name = await itemName({ server, home: homeChain() }, BigInt(id));
  names.value = new Map(names.peek()).set(id, name);
}

/** Returns an item's name, or undefined until it has loaded. A component that calls this is then rendered again. */
function nameOf(id: string): string | undefined {
  if (/^\d+$/.test(id) && !requested.has(id)) {
    requested.add(id);
    loadName(id).catch(console.warn);
  }
  return names.value.get(id);
}

/** Names an item without a quantity. */
export const itemText = (id: string): string => nameOf(id) ?? t("an item");

/**
 * Formats a quantity of an item with its name, such as "2 × Giant (Heist)". It shows only the quantity if there is no
 * id, or until the name has loaded.
 */
export function itemsText(amount: bigint, itemId: unknown): string {
  const name = nameOf(`${itemId}`);
  return name === undefined ? plural(amount, "{count} item", "{count} items") : `${amount} × ${name}`;
}

/** Formats the first few items of a batch. The indexer stores a text in place of a list that is too long. */
export function itemListText(amounts: readonly string[], ids: readonly string[]): string {
  const numbers = amounts.filter((amount) => /^\d+$/.test(amount));
  if (numbers.length === 0) return t("items");
  const texts = numbers.slice(0, MAX_LISTED).map((amount, at) => itemsText(BigInt(amount), ids[at]));
  const items = texts.join(" + ");
  return numbers.length > MAX_LISTED ? t("{items} and more", { items }) : items;
}
