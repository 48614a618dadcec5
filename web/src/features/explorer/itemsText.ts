import { signal } from "@preact/signals";
import { homeChain } from "../../chain/deployedApps";
import { server } from "../../chain/networkState";
import { plural } from "../../ui/language";

const names = signal<ReadonlyMap<string, string>>(new Map());
const requested = new Set<string>();

async function loadName(id: string): Promise<void> {
  const { itemName } = await import("../../chain/itemName");
  const name = await itemName({ server, home: homeChain() }, BigInt(id));
  names.value = new Map(names.peek()).set(id, name);
}

/**
 * Formats a quantity of an item with its name, such as "2 × Giant (Heist)". It shows only the quantity if there is no
 * id, or until the name has loaded. A component that calls this is rendered again when the name arrives.
 */
export function itemsText(amount: bigint, itemId: unknown): string {
  const id = `${itemId}`;
  if (/^\d+$/.test(id) && !requested.has(id)) {
    requested.add(id);
    loadName(id).catch(console.warn);
  }
  const name = names.value.get(id);
  return name === undefined ? plural(amount, "{count} item", "{count} items") : `${amount} × ${name}`;
}
