import { CompiledQuery, type Kysely } from "kysely";
import { Notifier } from "../../runtime/async/notifier";
import { RelayerError } from "../../runtime/errors";
import { unusableFile } from "../../runtime/files/unusableFile";
import { checkContent, type DatabaseContent } from "../../runtime/sql/checkDatabase";
import { migrate } from "../../runtime/sql/migrate";
import { openEngine } from "../../runtime/sql/openEngine";
import { sqliteFiles } from "../../runtime/sql/sqlite";
import type { SqlEngine, StoreLocation } from "../../runtime/sql/sqlEngine";
import type { Entities } from "./entities";
import { INDEXER_CONNECTIONS } from "./indexerConfig";
import { otherIdentity, storedIdentity } from "./indexerIdentity";
import { indexerSchemas, type TableOwner } from "./indexerSchema";

/** ID of the PostgreSQL advisory lock that serializes writers. The value is arbitrary. */
const ADVISORY_LOCK = 7_117_004;
const ROWS_AT_ONCE = 500;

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

/** Changes a database, in the transaction in which it receives another identity. */
type Conversion = (store: IndexerStore) => Promise<void>;
/** Returns how to take over a database with another identity, or undefined to refuse it. */
export type Adoption = (stored: string) => Conversion | undefined;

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
   * Opens or creates the database, and migrates it. Throws STORE_INCOMPATIBLE if it has another `identity` that `adopt`
   * does not accept, and DATA_TOO_NEW if a newer program has migrated it.
   * @param apps The applications whose tables the database holds, in addition to the core's.
   */
  static async open(
    location: StoreLocation,
    identity: string,
    onIdleError: (error: Error) => void,
    apps: readonly TableOwner[] = [],
    adopt: Adoption = () => undefined,
  ): Promise<IndexerStore> {
    const conversionIn = async (db: Kysely<unknown>): Promise<Conversion | undefined> => {
      const stored = await storedIdentity(db);
      if (stored === undefined || stored === identity) return undefined;
      const convert = adopt(stored);
      if (convert === undefined) throw otherIdentity(stored);
      return convert;
    };
    let store: IndexerStore | undefined;
    try {
      store = new IndexerStore(openEngine(location, onIdleError, INDEXER_CONNECTIONS));
      await store.migrate(apps, ({ db }) => conversionIn(db));
      await store.write(async (inner) => {
        const convert = await conversionIn(inner.db);
        await convert?.(inner);
        await inner.setIdentity(identity);
      });
      return store;
    } catch (error) {
      await store?.close();
      throw error instanceof RelayerError || "postgres" in location
        ? error
        : unusableFile(sqliteFiles(location.sqlite), error);
    }
  }

  /** Gives a database of any identity a new one, and runs `step` in the same transaction, which has no timeout. */
  static async replace<Result>(
    location: StoreLocation,
    identity: string,
    apps: readonly TableOwner[],
    step: (store: IndexerStore) => Promise<Result>,
  ): Promise<Result> {
    const engine = openEngine(location, () => undefined);
    const unlimited = engine.withoutTimeout?.();
    try {
      const store = new IndexerStore(unlimited ?? engine);
      await store.migrate(apps);
      return await store.write(async (inner) => {
        await inner.setIdentity(identity);
        return step(inner);
      });
    } finally {
      await unlimited?.close();
      await engine.close();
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

  /** Returns the key of a subject's newest event, ignoring layer 2 events. Returns an empty string if there is none. */
  async lastChainEvent(subject: string): Promise<string> {
    const text = "select key from indexer_subjects where subject = ? order by key desc limit 1";
    return (await this.query<{ key: string }>(text, [subject]))[0]?.key ?? "";
  }

  /** Returns the size of the unused pages in a SQLite file, which new rows fill first, or undefined for PostgreSQL. */
  async reusableBytes(): Promise<number | undefined> {
    if (this.engine.kind !== "sqlite") return undefined;
    const text = "select freelist_count * page_size as bytes from pragma_freelist_count, pragma_page_size";
    const [row] = await this.query<{ bytes: bigint }>(text);
    return Number(row?.bytes);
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

  private async migrate(apps: readonly TableOwner[], requireOwner?: DatabaseContent["requireOwner"]): Promise<void> {
    const schemas = indexerSchemas(this.engine.kind, apps);
    await checkContent(this.engine, { schemas: () => schemas, ...(requireOwner && { requireOwner }) });
    for (const schema of schemas) await migrate(this.engine, schema);
  }

  private async setIdentity(identity: string): Promise<void> {
    await this.query("delete from indexer_identity");
    await this.query("insert into indexer_identity values (?)", [identity]);
  }
}
