import type { DataItem, DatabaseData } from "./dataItems";
import { postgresStore } from "./remote/postgresStore";
import type { RemoteStore } from "./remote/remoteStore";

const isDatabase = (item: DataItem): item is DatabaseData => "postgres" in item;

/**
 * Returns the remote store of each item that has one. Items that share a database are copied in one transaction, so
 * only the first of them gets a store, which has the tables of all.
 */
export function remoteStores(items: readonly DataItem[]): ReadonlyMap<DataItem, RemoteStore> {
  const databases = Map.groupBy(items.filter(isDatabase), ({ postgres }) => postgres);
  const stores = new Map<DataItem, RemoteStore>();
  for (const item of items) {
    if ("store" in item) stores.set(item, item.store);
    if (!isDatabase(item)) continue;
    const sharing = databases.get(item.postgres) ?? [];
    if (sharing[0] !== item) continue;
    const schemas = new Map(sharing.flatMap((each) => each.schemas).map((schema) => [schema.versionTable, schema]));
    stores.set(item, postgresStore(item.postgres, [...schemas.values()]));
  }
  return stores;
}
