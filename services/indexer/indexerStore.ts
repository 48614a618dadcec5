import { CompiledQuery, type Kysely } from "kysely";
import { Notifier } from "../../runtime/async/notifier";
import { RelayerError } from "../../runtime/errors";
import { unusableFile } from "../../runtime/files/unusableFile";
import { migrate, type StoreSchema } from "../../runtime/sql/migrate";
import { openEngine } from "../../runtime/sql/openEngine";
import { sqliteFiles } from "../../runtime/sql/sqlite";
import type { SqlEngine, StoreLocation } from "../../runtime/sql/sqlEngine";
import { LAYER2, LAYER2_POSITION, sortable, type Entities } from "./entities";

/** ID of the PostgreSQL advisory lock that serializes writers. The value is arbitrary. */
const ADVISORY_LOCK = 7_117_004;
const ROWS_AT_ONCE = 500;

/** SQL condition that matches the keys of layer 2 events. See `eventKey` for the key format. */
const OF_LAYER2 = `substr(key, 10, 2) = '${sortable(LAYER2_POSITION, 2)}'`;

/** The tables of the first migration. Values that queries filter on have their own columns, and the rest is JSON in `body`. */
const TABLES = `
  create table indexer_entities (kind text, id text, body text, primary key (kind, id));
  create table indexer_events (key text primary key, chain bigint, name text, hash text, body text);
  create index indexer_events_chain on indexer_events (chain, key);
  create index indexer_events_name on indexer_events (name, key);
  create index indexer_events_hash on indexer_events (hash, key);
  create table indexer_subjects (subject text, name text, key text, primary key (subject, key)) without rowid;
  create index indexer_subjects_name on indexer_subjects (subject, name, key);
  create index indexer_subjects_layer2 on indexer_subjects (key) where ${OF_LAYER2};
  create table indexer_messages (key text primary key, lane text, seq bigint, leaf text, acc_before text, body text, payload text);
  create unique index indexer_messages_seq on indexer_messages (lane, seq);
  create index indexer_messages_lane on indexer_messages (lane, key);
  create table indexer_deliveries (lane text, leg text, seq bigint, acc_before text, body text, primary key (lane, leg, seq));
  create table indexer_leaves (leaf bigint primary key, owner text, body text);
  create index indexer_leaves_owner on indexer_leaves (owner, leaf);
  create table indexer_attestations (uid text primary key, key text, revoked bigint, tries bigint, due bigint, kind text, writer text,
    subject text, refers_to text, lot text, origin text, depth bigint, document text, expires_at bigint, body text);
  create index indexer_attestations_unread on indexer_attestations (due, key) where body is null;
  create index indexer_attestations_key on indexer_attestations (key);
  create index indexer_attestations_kind on indexer_attestations (kind, key);
  create index indexer_attestations_writer on indexer_attestations (writer, key);
  create index indexer_attestations_subject on indexer_attestations (subject, key);
  create index indexer_attestations_refers on indexer_attestations (refers_to, kind, key);
  create index indexer_attestations_lot on indexer_attestations (lot, key);
  create index indexer_attestations_trace on indexer_attestations (origin, lot, key);
  create index indexer_attestations_document on indexer_attestations (document, key);
  create table indexer_certificates (issuer text primary key, expires_at bigint);
  create table indexer_voters (member text, poll text, creator text, own bigint, due bigint, key text, primary key (member, poll));
  create index indexer_voters_due on indexer_voters (member, own, due, key);
  create index indexer_voters_creator on indexer_voters (member, own, creator);
  create table indexer_safes (safe text primary key, holder text, unread text, genuine bigint);
  create index indexer_safes_unread on indexer_safes (unread);
  create table indexer_savers (owner text, safe text, owns bigint, acted bigint, since text, primary key (owner, safe));
  create index indexer_savers_owner on indexer_savers (owner, owns, acted, since);
  create index indexer_savers_safe on indexer_savers (safe);
  create table indexer_scheduled_txs (safe text, id bigint, administers bigint, tipped bigint, due bigint, expires_at bigint, body text, primary key (safe, id));
  create index indexer_scheduled_txs_safe on indexer_scheduled_txs (safe, administers, id);
  create index indexer_scheduled_txs_expiry on indexer_scheduled_txs (expires_at);
  create table indexer_proposals (id text primary key, key text, support bigint, deadline bigint, eta bigint, expires_at bigint, body text, content text);
  create index indexer_proposals_key on indexer_proposals (key);
  create index indexer_proposals_expiry on indexer_proposals (expires_at)`;

/** The tables of layer 2's history, which `layer2/history.ts` describes. */
const HISTORY_TABLES = `
  create table indexer_pages (id bigint primary key, key text, body blob);
  create index indexer_pages_key on indexer_pages (key);
  create table indexer_terms (term bigint, page bigint, primary key (term, page)) without rowid;
  create table indexer_replays (id text primary key, body blob)`;

/** Returns the indexer's schema. A change to the tables, or to the JSON that they hold, needs a new migration. */
export function indexerSchema(kind: SqlEngine["kind"]): StoreSchema {
  const isPostgres = kind === "postgres";
  // Range queries on IDs need byte order, regardless of the server's locale.
  const forPostgres = (text: string): string =>
    text.replaceAll(" text", ' text collate "C"').replaceAll(" blob", " bytea").replace(" without rowid", "");
  const create = (tables: string): string[] =>
    (isPostgres ? forPostgres(tables) : tables)
      .replace(/create (table|index|unique index)/g, "$& if not exists")
      .split(";");
  // The first migration also adopts tables from before there were migrations, whose identity starts with a number.
  const statements = [
    ...create(TABLES),
    "create table if not exists indexer_identity (body text)",
    "update indexer_identity set body = substr(body, 3) where body like '9 %'",
  ];
  const bodyBytes = isPostgres ? "convert_to(body, 'UTF8')" : "cast(body as blob)";
  const history = [
    ...create(HISTORY_TABLES),
    `insert into indexer_replays select id, ${bodyBytes} from indexer_entities where kind = 'replay'`,
    "delete from indexer_entities where kind = 'replay'",
  ];
  return {
    title: "The indexer's database",
    versionTable: "indexer_schema_version",
    migrations: [
      { name: "1.0", statements },
      { name: "compact layer 2 history", statements: history },
    ],
  };
}

export interface Rows {
  entities: [kind: string, id: string, body: string];
  events: [key: string, chain: number, name: string, hash: string, body: string];
  subjects: [subject: string, name: string, key: string];
  messages: [key: string, lane: string, seq: number, leaf: string, accBefore: string, body: string, payload: string];
  deliveries: [lane: string, leg: "message" | "result", lastSeq: number, accBefore: string, body: string];
  leaves: [leaf: number, owner: string, body: string];
  pages: [id: number, firstKey: string, body: Buffer];
  terms: [term: bigint, page: number];
  replays: [id: string, body: Buffer];
}

const REPLACES: Partial<Record<keyof Rows, string>> = {
  entities: "on conflict (kind, id) do update set body = excluded.body",
  leaves: "on conflict (leaf) do update set owner = excluded.owner, body = excluded.body",
};

type Parameter = string | number | bigint | Buffer;

export function chunksOf<Item>(items: readonly Item[], size: number): Item[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}

const marks = (values: readonly unknown[]): string => `(${values.map(() => "?").join()})`;

/**
 * Provides access to the indexer's database in SQLite or PostgreSQL. An instance wraps either the whole database or one
 * transaction.
 */
export class IndexerStore {
  /** Notified whenever this process has committed a write transaction. */
  readonly written = new Notifier();

  private constructor(
    private readonly engine: SqlEngine,
    private readonly db: Kysely<unknown> = engine.db,
  ) {}

  /**
   * Opens or creates the database, and migrates it. Throws STORE_INCOMPATIBLE if it was created for a different
   * `identity`, and DATA_TOO_NEW if a newer program has migrated it.
   */
  static async open(
    location: StoreLocation,
    identity: string,
    onIdleError: (error: Error) => void,
  ): Promise<IndexerStore> {
    let store: IndexerStore | undefined;
    try {
      store = new IndexerStore(openEngine(location, onIdleError));
      await migrate(store.engine, indexerSchema(store.engine.kind));
      await store.write((inner) => inner.claim(identity));
      return store;
    } catch (error) {
      await store?.close();
      throw error instanceof RelayerError || "postgres" in location
        ? error
        : unusableFile(sqliteFiles(location.sqlite), error);
    }
  }

  /** Runs `step` in a write transaction. Write transactions are serialized across all processes. */
  async write<Result>(step: (store: IndexerStore) => Promise<Result>): Promise<Result> {
    const result = await this.db.transaction().execute(async (tx) => {
      const store = new IndexerStore(this.engine, tx);
      if (this.engine.kind === "postgres") await store.query(`select pg_advisory_xact_lock(${ADVISORY_LOCK})`);
      return step(store);
    });
    this.written.notify();
    return result;
  }

  /** Runs a statement with a `?` for each parameter. */
  async query<Row>(text: string, parameters: readonly Parameter[] = []): Promise<Row[]> {
    let count = 0;
    const sql = this.engine.kind === "postgres" ? text.replaceAll("?", () => `$${++count}`) : text;
    return (await this.db.executeQuery<Row>(CompiledQuery.raw(sql, [...parameters]))).rows;
  }

  /** Runs a query that selects the `body` column, and parses each row's body as JSON. */
  async bodies<Body>(text: string, parameters: readonly Parameter[]): Promise<Body[]> {
    return (await this.query<{ body: string }>(text, parameters)).map(({ body }) => JSON.parse(body) as Body);
  }

  async insert<Table extends keyof Rows>(table: Table, rows: readonly Rows[Table][]): Promise<void> {
    for (const some of chunksOf<readonly Parameter[]>(rows, ROWS_AT_ONCE)) {
      const values = `,${marks(some[0] ?? [])}`.repeat(some.length).slice(1);
      const parameters = ([] as Parameter[]).concat(...some);
      await this.query(`insert into indexer_${table} values ${values} ${REPLACES[table] ?? ""}`, parameters);
    }
  }

  async entity<Kind extends keyof Entities>(kind: Kind, id: string | number): Promise<Entities[Kind] | undefined> {
    return (await this.entities(kind, [`${id}`])).get(`${id}`);
  }

  async entities<Kind extends keyof Entities>(
    kind: Kind,
    ids: readonly string[],
  ): Promise<Map<string, Entities[Kind]>> {
    const found = new Map<string, Entities[Kind]>();
    for (const some of chunksOf(ids, ROWS_AT_ONCE)) {
      for (const [id, value] of await this.entitiesWhere(kind, `id in ${marks(some)}`, some)) found.set(id, value);
    }
    return found;
  }

  /**
   * Returns the entities whose IDs start with `prefix`, in descending order and starting below `before`. The map's keys
   * are the IDs without the prefix.
   */
  async entitiesUnder<Kind extends keyof Entities>(
    kind: Kind,
    prefix = "",
    before = "~",
    limit = 2 ** 31,
  ): Promise<Map<string, Entities[Kind]>> {
    const found = await this.entitiesWhere(kind, `id >= ? and id < ? order by id desc limit ${limit}`, [
      prefix,
      prefix + before,
    ]);
    return new Map(found.map(([id, value]) => [id.slice(prefix.length), value]));
  }

  /** Like `entitiesUnder`, but ascending from `after`. */
  async entitiesAfter<Kind extends keyof Entities>(
    kind: Kind,
    prefix: string,
    after: string,
    limit: number,
  ): Promise<Map<string, Entities[Kind]>> {
    const range = [prefix + after, `${prefix}~`];
    const found = await this.entitiesWhere(kind, `id > ? and id < ? order by id limit ${limit}`, range);
    return new Map(found.map(([id, value]) => [id.slice(prefix.length), value]));
  }

  async deleteEntities(kind: keyof Entities, ids: readonly string[]): Promise<void> {
    for (const some of chunksOf(ids, ROWS_AT_ONCE)) {
      await this.query(`delete from indexer_entities where kind = ? and id in ${marks(some)}`, [kind, ...some]);
    }
  }

  /**
   * Deletes up to `max` of the oldest layer 2 events whose keys are below `before`, among those that were stored as
   * single rows before the history had pages.
   */
  async deleteUnpagedLayer2Events(before: string, max: number): Promise<void> {
    const expired = `from indexer_events where chain = ${LAYER2} and key < ?`;
    const [retained] = await this.query<{ key: string }>(`select key ${expired} order by key limit 1 offset ${max}`, [
      before,
    ]);
    for (const rows of [expired, `from indexer_subjects where ${OF_LAYER2} and key < ?`]) {
      await this.query(`delete ${rows}`, [retained?.key ?? before]);
    }
  }

  /** Returns the key of a subject's newest event, ignoring layer 2 events. Returns an empty string if there is none. */
  async lastChainEvent(subject: string): Promise<string> {
    const text = `select key from indexer_subjects where subject = ? and not ${OF_LAYER2} order by key desc limit 1`;
    return (await this.query<{ key: string }>(text, [subject]))[0]?.key ?? "";
  }

  close(): Promise<void> {
    return this.engine.close();
  }

  private async entitiesWhere<Kind extends keyof Entities>(
    kind: Kind,
    condition: string,
    parameters: readonly Parameter[],
  ) {
    const text = `select id, body from indexer_entities where kind = ? and ${condition}`;
    const rows = await this.query<{ id: string; body: string }>(text, [kind, ...parameters]);
    return rows.map(({ id, body }) => [id, JSON.parse(body) as Entities[Kind]] as const);
  }

  /** Records which chains and contracts the database indexes, or throws if it already indexes others. */
  private async claim(identity: string): Promise<void> {
    const [known] = await this.query<{ body: string }>("select body from indexer_identity");
    if (known?.body === identity) return;
    if (known !== undefined) {
      const message =
        "The indexer's database was created for other chains or other contracts. " +
        "Configure an empty database, and the indexer will rebuild it from the chains.";
      throw new RelayerError("STORE_INCOMPATIBLE", message);
    }
    await this.query("insert into indexer_identity values (?)", [identity]);
  }
}
