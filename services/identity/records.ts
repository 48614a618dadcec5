import { sql, type Kysely } from "kysely";
import type { Clock } from "../../runtime/ports";
import type { StoreSchema } from "../../runtime/sql/migrate";

/** Maximum number of writers (hashed IP addresses) whose audit log entries are trimmed in one sweep. */
const TRIMMED_WRITERS = 1_000;

/** Indexed columns by which records can be looked up, in addition to their IDs. */
interface Marks {
  /** The account's address. */
  owner: string;
  /** Id of the login that a code or a token belongs to. */
  login: string;
  /** Keyed hash of the IP address that caused an audit log entry. */
  writer: string;
}

export interface IdentityTables {
  /** `secrets` is encrypted. */
  identity_secrets: { id: bigint; secrets: string };
  /** `payload` is JSON, and `expires` is a Unix timestamp in milliseconds. */
  identity_records: Marks & { origin: string; kind: string; id: string; payload: string; expires: bigint };
}
export type IdentityDb = Kysely<IdentityTables>;

const STATEMENTS = [
  "create table if not exists identity_secrets (id bigint primary key, secrets text not null)",
  `create table if not exists identity_records (origin text, kind text, id text, payload text not null, expires bigint not null,
    owner text not null, login text not null, writer text not null, primary key (origin, kind, id))`,
  ...["owner", "login", "expires"].map((it) => `create index if not exists identity_${it} on identity_records (${it})`),
  "create index if not exists identity_writer on identity_records (kind, writer, expires)",
];

export const IDENTITY_SCHEMA: StoreSchema = {
  title: "The identity service's database",
  versionTable: "identity_schema_version",
  migrations: [
    { name: "1.0", statements: STATEMENTS },
    // It keeps 3.0.0 from opening the database, whose secrets the service encrypts when it starts.
    { name: "encrypted secrets", statements: [] },
  ],
};

/**
 * Stores expiring records for one origin. Origins are isolated, so a request with a different `Host` header cannot
 * access these records.
 */
export class Records {
  constructor(
    private readonly db: IdentityDb,
    private readonly origin: string,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /**
   * Inserts or replaces a record. If `isNew` is set and an unexpired record already exists, it leaves that record
   * unchanged and returns false.
   */
  async put(
    kind: string,
    id: string,
    payload: object,
    { seconds, isNew = false, ...marks }: Partial<Marks> & { readonly seconds: number; readonly isNew?: boolean },
  ): Promise<boolean> {
    const now = BigInt(this.clock.now());
    const expires = now + BigInt(1_000 * seconds);
    const values = { owner: "", login: "", writer: "", ...marks, payload: JSON.stringify(payload), expires };
    const written = await this.db
      .insertInto("identity_records")
      .values({ origin: this.origin, kind, id, ...values })
      .onConflict((conflict) => {
        const update = conflict.columns(["origin", "kind", "id"]).doUpdateSet(values);
        return isNew ? update.where("identity_records.expires", "<=", now) : update;
      })
      .returning("id")
      .execute();
    return written.length > 0;
  }

  /** Returns the unexpired records with the given ID or owner, latest expiry first. */
  async find<Payload>(kind: string, by: "id" | "owner", value: string) {
    const rows = await this.db
      .selectFrom("identity_records")
      .select(["id", "owner", "payload"])
      .where((where) => where.and({ origin: this.origin, kind, [by]: value }))
      .where("expires", ">", BigInt(this.clock.now()))
      .orderBy("expires", "desc")
      .execute();
    return rows.map((row) => ({ ...row, payload: JSON.parse(row.payload) as Payload }));
  }

  /** Sets a record to expire `seconds` from now. Does nothing if the record has been removed. */
  async renew(kind: string, id: string, seconds: number): Promise<void> {
    const all = this.db.updateTable("identity_records").set({ expires: BigInt(this.clock.now() + 1_000 * seconds) });
    await all.where((where) => where.and({ origin: this.origin, kind, id })).execute();
  }

  async remove(kind: string, by: "id" | "login", value: string): Promise<void> {
    const isOfKind = sql<boolean>`origin = ${this.origin} and kind = ${kind}`;
    // `is true` hides the condition from SQLite, which would prefer the primary key and read all records of this kind.
    const scope = by === "login" ? sql<boolean>`(${isOfKind}) is true` : isOfKind;
    await this.db.deleteFrom("identity_records").where(by, "=", value).where(scope).execute();
  }
}

/**
 * Deletes expired records. If the audit logs still have more than `max` entries, it also deletes the oldest entries of
 * the IP addresses that caused the most.
 */
export async function sweep(db: IdentityDb, now: number, max: number): Promise<void> {
  await db.deleteFrom("identity_records").where("expires", "<=", BigInt(now)).execute();
  const log = db.selectFrom("identity_records").where("kind", "=", "Log");
  const counted = log.select((each) => each.fn.countAll<bigint>().as("entries"));
  let excess = Number((await counted.executeTakeFirstOrThrow()).entries) - max;
  if (excess <= 0) return;
  const writers = counted.select("writer").groupBy("writer").orderBy("entries", "desc").limit(TRIMMED_WRITERS);
  const heaviest = await writers.execute();
  const level = Math.floor(Number(heaviest[0]?.entries) / 2);
  for (const { writer, entries } of heaviest) {
    const count = Number(entries) - level;
    if (excess <= 0 || count <= 0) return;
    const oldest = log.select("id").where("writer", "=", writer).orderBy("expires").limit(count);
    const own = db.deleteFrom("identity_records").where("kind", "=", "Log").where("writer", "=", writer);
    await own.where("id", "in", oldest).execute();
    excess -= count;
  }
}
