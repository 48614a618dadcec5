import type { Page } from "../../../../protocol/api/indexerApi";
import type { Entities } from "../../entities";
import { paged, type Indexer, type Paging } from "../../route";

/** Returns a page of the entities whose IDs start with a prefix, in descending order of ID. */
export async function descending<Kind extends keyof Entities>(
  { store }: Indexer,
  kind: Kind,
  prefix: string,
  paging: Paging,
) {
  const found = await store.entitiesUnder(kind, prefix, paging.before, paging.limit + 1);
  return paged([...found], paging.limit, ([id]) => id);
}

/** Returns a page of the entities whose IDs start with a prefix, in ascending order of ID. */
export async function ascending<Kind extends keyof Entities>(
  { store }: Indexer,
  kind: Kind,
  prefix: string,
  paging: Paging,
) {
  const found = await store.entitiesAfter(kind, prefix, paging.before ?? "", paging.limit + 1);
  return paged([...found], paging.limit, ([id]) => id);
}

export const valuesOf = <Value>({ rows, next }: Page<[string, Value]>): Page<Value> => ({
  rows: rows.map(([, value]) => value),
  next,
});
