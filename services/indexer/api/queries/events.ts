import type { KnownEventName } from "../../../../protocol/abi/all";
import { type NamedEvent, isEvent } from "../../../../protocol/api/indexedEvents";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import { LAYER2 } from "../../entities";
import type { IndexerStore } from "../../indexerStore";
import { historyAfter, historyBefore, type HistoryFilter, type StoredEvent } from "../../layer2/history";
import { paged, type Paging } from "../../route";

export interface EventFilter extends HistoryFilter {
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
      ? `select key, body from indexer_events ${where}`
      : `select key, body from indexer_events where key in (select key from indexer_subjects ${where})`;
  const rows = await store.query<StoredEvent>(text, [...columns.map((column) => filter[column] ?? ""), before]);
  if ((filter.chain ?? LAYER2) === LAYER2) rows.push(...(await historyBefore(store, filter, before, limit + 1)));
  const newest = rows.sort((one, other) => (one.key < other.key ? 1 : -1)).slice(0, limit + 1);
  return paged(
    newest.map(({ body }) => JSON.parse(body) as IndexedEvent),
    limit,
    ({ key }) => key,
  );
}

/** Returns up to `limit` events of one chain whose keys are above `after`, oldest first. */
export async function eventsAfter(
  store: IndexerStore,
  chain: number,
  after: string,
  limit: number,
): Promise<readonly StoredEvent[]> {
  const text = `select key, body from indexer_events where chain = ? and key > ? order by key limit ${limit}`;
  const rows = await store.query<StoredEvent>(text, [chain, after]);
  // Any layer 2 events among these rows are older than the first page.
  return chain === LAYER2 ? [...rows, ...(await historyAfter(store, after, limit - rows.length))] : rows;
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
