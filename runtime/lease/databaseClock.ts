import { sql, type RawBuilder } from "kysely";
import type { SqlEngine } from "../sql/sqlEngine";

/** SQL expressions for the database's own time, which all of its clients share. */
export interface DatabaseClock {
  readonly now: RawBuilder<bigint>;
  /** The time after this many milliseconds, which may be negative. */
  after(milliseconds: number): RawBuilder<bigint>;
  /** The milliseconds that have passed since a time. */
  msSince(time: RawBuilder<unknown>): RawBuilder<bigint | number>;
}

const inMilliseconds = (now: RawBuilder<bigint>): DatabaseClock => ({
  now,
  after: (milliseconds) => sql`(${now} + ${sql.lit(milliseconds)})`,
  msSince: (time) => sql`(${now} - ${time})`,
});

/** The clocks for columns that hold Unix milliseconds. */
export const UNIX_CLOCKS: Readonly<Record<SqlEngine["kind"], DatabaseClock>> = {
  postgres: inMilliseconds(sql`(extract(epoch from clock_timestamp()) * 1000)::bigint`),
  sqlite: inMilliseconds(sql`cast((julianday('now') - 2440587.5) * 86400000 as integer)`),
};

/** The clock for PostgreSQL's `timestamptz` columns. */
export const TIMESTAMP_CLOCK: DatabaseClock = {
  now: sql`clock_timestamp()`,
  after: (milliseconds) => sql`(clock_timestamp() + ${sql.lit(`${milliseconds} milliseconds`)}::interval)`,
  msSince: (time) => sql`coalesce(1000 * extract(epoch from clock_timestamp() - ${time}), 0)::float8`,
};
