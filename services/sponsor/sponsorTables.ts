import type { Kysely } from "kysely";
import { migrate, type StoreSchema } from "../../runtime/sql/migrate";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";

/** A transaction that is waiting to be forced. There is at most one for each seat or balance. */
export interface ForceRow {
  subject: string;
  signed: string;
  /**
   * The seat or balance that was charged for the transaction. `day` and `gwei` are the day and amount of the charge.
   */
  client: string;
  day: bigint;
  gwei: bigint;
  /** Time at which the transaction is next checked, in Unix milliseconds. */
  due_at: bigint;
  queued: bigint;
}

/**
 * The sponsor's tables, which are in the same database as the relayer's. Amounts are in gwei, so that they fit into a
 * `bigint` column.
 */
interface Tables {
  /** Today's spending per purpose and IP address, seat or balance. The row with an empty `client` holds the total. */
  sponsor_spending: { day: bigint; purpose: string; client: string; gwei: bigint };
  /** The subjects of the client tokens that have bought an account or a gift. A row expires at `until`, in Unix ms. */
  sponsor_tokens: { subject: string; purpose: string; until: bigint };
  /** The players who have received their gift. */
  sponsor_gifts: { owner: string };
  /**
   * Withdrawals that the follower has verified. Those in state `offered` include the fee for a fast withdrawal, and
   * become `expired` if they were not filled by their deadline.
   */
  sponsor_exits: { leaf: bigint; bytes: string; gwei: bigint; state: "offered" | "expired" | "claim" };
  /** Index of the first leaf that has not been scanned for withdrawals. */
  sponsor_cursor: { id: bigint; leaf: bigint };
  sponsor_forces: ForceRow;
  /**
   * Names that are queued for registration. `data` is the calldata, and `asked_at` is the request time in Unix
   * milliseconds.
   */
  sponsor_names: { owner: string; label: string; data: string; asked_at: bigint };
  /**
   * A player's progress in a quest. The row expires at `until`, in Unix milliseconds, and `games` is a JSON array of
   * `Counted`.
   *
   * `batch` is 0 while the games do not complete the quest. It then becomes the number of the batch that must be final
   * before claiming, and is 0 again after the claim.
   */
  sponsor_questers: {
    quest: bigint;
    owner: string;
    until: bigint;
    games: string;
    batch: bigint;
    tried: bigint;
    retry_at: bigint;
  };
  /** Seats at running tables whose games may count towards a quest. A row expires at `until`, in Unix milliseconds. */
  sponsor_seats: { quest: bigint; owner: string; opening: string; leaf: bigint; seat: bigint; until: bigint };
}

export type SponsorDb = Kysely<Tables>;

const TABLES = [
  "sponsor_spending (day bigint, purpose text, client text, gwei bigint not null, primary key (day, purpose, client))",
  "sponsor_tokens (subject text, purpose text, until bigint not null, primary key (subject, purpose))",
  "sponsor_gifts (owner text primary key)",
  "sponsor_exits (leaf bigint primary key, bytes text not null, gwei bigint not null, state text not null)",
  "sponsor_cursor (id bigint primary key, leaf bigint not null)",
  `sponsor_forces (subject text primary key, signed text not null, client text not null, day bigint not null,
    gwei bigint not null, due_at bigint not null, queued bigint not null)`,
  "sponsor_names (owner text primary key, label text not null unique, data text not null, asked_at bigint not null)",
  `sponsor_questers (owner text, quest bigint, until bigint not null, games text not null, batch bigint not null,
    tried bigint not null, retry_at bigint not null, primary key (owner, quest))`,
  `sponsor_seats (owner text, quest bigint, opening text, leaf bigint not null, seat bigint not null, until bigint not null,
    primary key (owner, quest, opening))`,
];

export const SPONSOR_SCHEMA: StoreSchema = {
  title: "The sponsor's database",
  versionTable: "sponsor_schema_version",
  migrations: [{ name: "1.0", statements: TABLES.map((table) => `create table if not exists ${table}`) }],
};

export const GWEI = 10n ** 9n;

/** Rounds wei up to gwei. */
export const gweiOf = (wei: bigint): bigint => (wei + GWEI - 1n) / GWEI;

/** Creates or migrates the sponsor's tables. */
export async function openTables<Others>(engine: SqlEngine<Others>): Promise<SponsorDb> {
  await migrate(engine, SPONSOR_SCHEMA);
  return engine.db as unknown as SponsorDb;
}
