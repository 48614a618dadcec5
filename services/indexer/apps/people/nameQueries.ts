import type { IndexedName, ShownNames } from "../../../../protocol/apps/people/namesApi";
import { ensName, nodeOf, outlineOf } from "../../../../protocol/names";
import type { Indexer } from "../../route";

/** Returns the primary name of each account that has set one and still owns it. */
export async function shownNames({ store }: Indexer, accounts: readonly string[]): Promise<ShownNames> {
  const primaries = await store.entities("primary", accounts);
  const names = await store.entities("name", [...primaries.values()]);
  const shown = [...primaries].flatMap(([account, node]) => {
    const found = names.get(node);
    return found?.holder === account ? [[account, found.name] as const] : [];
  });
  return Object.fromEntries(shown);
}

/** Normalizes a name and looks it up. Returns undefined if the text is not a valid name. */
export async function findName({ store }: Indexer, text: string): Promise<IndexedName | undefined> {
  const name = ensName(text);
  if (name === undefined) return undefined;
  const found = await store.entity("name", nodeOf(name));
  const oldest = await store.entity("outline", outlineOf(name));
  return { name, holder: found?.holder, resembles: oldest === name ? undefined : oldest };
}
