import type { KnownEventName } from "../../../../protocol/abi/all";
import { type NamedEvent, isEvent } from "../../../../protocol/api/indexedEvents";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import type { IndexerStore } from "../../indexerStore";
import { paged, type Paging } from "../../route";

export interface EventFilter {
  readonly subject?: string | undefined;
  readonly name?: string | undefined;
  readonly hash?: string | undefined;
  readonly chain?: number | undefined;
}

/** Lists events, newest first. There is a database index for each filter, and one for `subject` and `name` together. */
export async function eventsOf(
  store: IndexerStore,
  filter: EventFilter,
  { before = "~", limit }: Paging,
): Promise<Page<IndexedEvent>> {
  const columns = (["subject", "name", "hash", "chain"] as const).filter((column) => filter[column] !== undefined);
  const where = `where ${[...columns.map((column) => `${column} = ?`), "key < ?"].join(" and ")} order by key desc limit ${limit + 1}`;
  const text =
    filter.subject === undefined
      ? `select body from indexer_events ${where}`
      : `select body from indexer_events where key in (select key from indexer_subjects ${where}) order by key desc`;
  const found = await store.bodies<IndexedEvent>(text, [...columns.map((column) => filter[column] ?? ""), before]);
  return paged(found, limit, ({ key }) => key);
}

/** Like {@link eventsOf}, for the events of one name. */
export async function eventsNamed<Name extends KnownEventName>(
  store: IndexerStore,
  name: Name,
  paging: Paging,
  subject?: string,
): Promise<Page<NamedEvent<Name>>> {
  const page = await eventsOf(store, { subject, name }, paging);
  return { ...page, rows: page.rows.filter((event) => isEvent(event, name)) };
}

export const newestEvent = async (store: IndexerStore, filter: EventFilter): Promise<IndexedEvent | undefined> =>
  (await eventsOf(store, filter, { limit: 1 })).rows[0];
