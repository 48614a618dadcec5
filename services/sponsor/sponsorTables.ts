import type { Kysely } from "kysely";
import { createMissing } from "../../runtime/sql/openEngine";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";

/** A transaction to force; there is one for each seat or balance. */
export interface ForceRow {
  subject: string;
  signed: string;
  /** The address that was charged for it, the time and the amount. */
  client: string;
  day: bigint;
  gwei: bigint;
  /** Unix milliseconds. */
  due_at: bigint;
  queued: bigint;
}

/** The sponsor's tables, beside those of the relayer's store. Amounts are gwei, so that they fit a column. */
interface Tables {
  /** Today's spending for a purpose, of one network address, and with an empty `client` of all. */
  sponsor_spending: { day: bigint; purpose: string; client: string; gwei: bigint };
  /** Exits that the follower has found true. `offered` ones have the fee for an advance. */
  sponsor_exits: { leaf: bigint; bytes: string; gwei: bigint; state: "offered" | "claim" };
  /** First leaf that was not searched for exits. */
  sponsor_cursor: { id: bigint; leaf: bigint };
  sponsor_forces: ForceRow;
  /** Names that were promised and are not given yet, each with its call, and a Unix millisecond. */
  sponsor_names: { owner: string; label: string; data: string; asked_at: bigint };
  /**
   * A player in a quest, until a Unix millisecond. `games` is the JSON of `Counted`s. `batch` is 0 until they suffice,
   * then the one that must be final, and 0 again after the claim.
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
  /** Seats whose tables may end in a game that counts, until a Unix millisecond. */
  sponsor_seats: { quest: bigint; owner: string; opening: string; leaf: bigint; seat: bigint; until: bigint };
}

export type SponsorDb = Kysely<Tables>;

const TABLES = [
  "sponsor_spending (day bigint, purpose text, client text, gwei bigint not null, primary key (day, purpose, client))",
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

export const GWEI = 10n ** 9n;

/** Rounds wei up to gwei. */
export const gweiOf = (wei: bigint): bigint => (wei + GWEI - 1n) / GWEI;

/** Creates the tables that are missing. */
export async function openTables<Others>(engine: SqlEngine<Others>): Promise<SponsorDb> {
  const statements = TABLES.map((table) => `create table if not exists ${table}`);
  await createMissing(engine, statements);
  return engine.db as unknown as SponsorDb;
}
