import { hash } from "node:crypto";
import { promisify } from "node:util";
import { deflateRaw, deflateRawSync, inflateRaw, inflateRawSync } from "node:zlib";
import type { IndexedEvent, ReplayData } from "../../../protocol/api/indexerApi";
import { eventJson, subjectsToIndex, type Changes } from "../changes";
import { chunksOf, type IndexerStore } from "../indexerStore";

/*
 * Compact storage for the history of layer 2, which has thousands of times more events than layer 1.
 *
 * Consecutive events of a batch are compressed together as a page. An inverted index maps each filter that matches an
 * event, reduced to a 64-bit hash called a term, to the event's page. Readers check every event of a page against the
 * filter, so a collision of terms costs time but never changes a result.
 */

const EVENTS_PER_PAGE = 16;
/** An event key has room for 2^24 events per batch. */
const PAGES_PER_BATCH = 2 ** 24 / EVENTS_PER_PAGE;
const TERMS_AT_ONCE = 500;

/** Selects events. `subject` may be combined with `name`. An empty filter selects all events. */
export interface HistoryFilter {
  readonly subject?: string | undefined;
  readonly name?: string | undefined;
  readonly hash?: string | undefined;
}

/** An event's key and its JSON. */
export interface StoredEvent {
  readonly key: string;
  readonly body: string;
}

/** One line of a page. The values that filters refer to precede the JSON, so that only matches have to be parsed. */
interface Line extends StoredEvent {
  readonly name: string;
  readonly hash: string;
  readonly subjects: readonly string[];
}

interface PageRow {
  readonly id: bigint;
  readonly body: Uint8Array;
}

const filterText = (subject?: string, name?: string, transaction?: string): string =>
  JSON.stringify([subject, name, transaction]);

const termOfText = (text: string): bigint => BigInt.asIntN(64, BigInt(`0x${hash("sha256", text).slice(0, 16)}`));

const termOf = (filter: HistoryFilter): bigint => termOfText(filterText(filter.subject, filter.name, filter.hash));

/** @param known The terms that were computed before, by the text of their filters. It receives the new ones. */
function termsOf(lines: readonly Line[], known = new Map<string, bigint>()): Set<bigint> {
  const terms = new Set<bigint>();
  const add = (text: string): void => {
    const term = known.get(text) ?? termOfText(text);
    known.set(text, term);
    terms.add(term);
  };
  add(filterText());
  for (const line of lines) {
    add(filterText(undefined, line.name));
    terms.add(termOf({ hash: line.hash }));
    for (const subject of line.subjects) {
      add(filterText(subject));
      add(filterText(subject, line.name));
    }
  }
  return terms;
}

const matches = (line: Line, filter: HistoryFilter): boolean =>
  (filter.subject === undefined || line.subjects.includes(filter.subject)) &&
  (filter.name ?? line.name) === line.name &&
  (filter.hash ?? line.hash) === line.hash;

function encodePage(lines: readonly Line[]): Buffer {
  const texts = lines.map((line) => `${[line.key, line.name, line.hash, ...line.subjects].join(" ")}\t${line.body}`);
  return deflateRawSync(texts.join("\n"));
}

function decodePage({ body: compressed }: PageRow): Line[] {
  return inflateRawSync(compressed)
    .toString()
    .split("\n")
    .map((text) => {
      const [head = "", body = ""] = text.split("\t");
      const [key = "", name = "", transaction = "", ...subjects] = head.split(" ");
      return { key, name, hash: transaction, subjects, body };
    });
}

/** Divides the events of one batch into pages, and adds their rows to `changes`. Call `finish` after the last event. */
export class HistoryWriter {
  /** Number of events added so far, which is also the position of the next one in the batch. */
  count = 0;
  private lines: Line[] = [];
  private readonly terms = new Map<string, bigint>();

  constructor(
    private readonly changes: Changes,
    private readonly batchNumber: number,
  ) {}

  add(event: IndexedEvent, subjects: readonly string[]): void {
    const { key, name, transaction } = event;
    this.lines.push({ key, name, hash: transaction, subjects: subjectsToIndex(subjects), body: eventJson(event) });
    if (++this.count % EVENTS_PER_PAGE === 0) this.finish();
  }

  finish(): void {
    const lines = this.lines.splice(0);
    const [first] = lines;
    if (first === undefined) return;
    const id = this.batchNumber * PAGES_PER_BATCH + Math.floor((this.count - 1) / EVENTS_PER_PAGE);
    this.changes.rows.pages.push([id, first.key, encodePage(lines)]);
    for (const term of termsOf(lines, this.terms)) this.changes.rows.terms.push([term, id]);
  }
}

/** Returns up to `limit` events that match a filter and have keys below `before`, newest first. */
export async function historyBefore(
  store: IndexerStore,
  filter: HistoryFilter,
  before: string,
  limit: number,
): Promise<StoredEvent[]> {
  const [newest] = await store.query<Pick<PageRow, "id">>(
    "select id from indexer_pages where key < ? order by key desc limit 1",
    [before],
  );
  const found: StoredEvent[] = [];
  for (let last = newest?.id; last !== undefined && found.length < limit;) {
    // The first page may contribute nothing, because its matches can all be at or after `before`.
    const wanted = limit - found.length + 1;
    const pages: PageRow[] = await store.query<PageRow>(
      `select id, body from indexer_pages where id in
         (select page from indexer_terms where term = ? and page <= ? order by page desc limit ${wanted})
       order by id desc`,
      [termOf(filter), last],
    );
    for (const page of pages) {
      if (found.length >= limit) break;
      const lines = decodePage(page).filter((line) => line.key < before && matches(line, filter));
      found.push(...lines.reverse());
    }
    const oldest = pages[wanted - 1];
    last = oldest && oldest.id - 1n;
  }
  return found.slice(0, limit);
}

/** Returns up to `limit` events with keys above `after`, oldest first. It returns fewer only if there are no more. */
export async function historyAfter(store: IndexerStore, after: string, limit: number): Promise<StoredEvent[]> {
  const pages = await store.query<PageRow>(
    `select id, body from indexer_pages
     where id >= coalesce((select id from indexer_pages where key <= ? order by key desc limit 1), 0)
     order by id limit ${limit + 1}`,
    [after],
  );
  const found: StoredEvent[] = [];
  for (const page of pages) {
    if (found.length >= limit) break;
    found.push(...decodePage(page).filter(({ key }) => key > after));
  }
  return found.slice(0, limit);
}

/**
 * Deletes the oldest pages whose keys are below `before`, which must not fall inside a batch. It deletes no more pages
 * than `max` events would fill.
 */
export async function deleteHistory(store: IndexerStore, before: string, max: number): Promise<void> {
  const pages = await store.query<PageRow>(
    `select id, body from indexer_pages where key < ? order by key limit ${Math.ceil(max / EVENTS_PER_PAGE)}`,
    [before],
  );
  for (const page of pages) {
    // Recomputing a page's terms saves a second index over the largest table.
    for (const terms of chunksOf([...termsOf(decodePage(page))], TERMS_AT_ONCE)) {
      const marks = terms.map(() => "?").join();
      await store.query(`delete from indexer_terms where page = ? and term in (${marks})`, [page.id, ...terms]);
    }
    await store.query("delete from indexer_pages where id = ?", [page.id]);
  }
}

/** The first byte of a stored replay, which identifies its format. */
const COMPRESSED = Buffer.of(1);

/** Encodes the data that a browser needs to re-execute a batch, for the table `indexer_replays`. */
export async function encodeReplay(data: unknown): Promise<Buffer> {
  return Buffer.concat([COMPRESSED, await promisify(deflateRaw)(JSON.stringify(data))]);
}

/** Returns a batch's replay data by its `replayId`, or undefined if it has expired. */
export async function findReplay(store: IndexerStore, id: string): Promise<ReplayData | undefined> {
  const [row] = await store.query<Pick<PageRow, "body">>("select body from indexer_replays where id = ?", [id]);
  if (row === undefined) return undefined;
  const json = await promisify(inflateRaw)(row.body.subarray(COMPRESSED.length));
  return JSON.parse(json.toString()) as ReplayData;
}
