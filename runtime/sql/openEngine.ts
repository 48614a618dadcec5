import { sql } from "kysely";
import { openPostgres } from "./postgres";
import type { SqlEngine, StoreLocation } from "./sqlEngine";
import { openSqlite } from "./sqlite";

/** Opens or creates a service's database. `onError` receives the errors of PostgreSQL's broken connections. */
export const openEngine = <Tables>(location: StoreLocation, onError: (error: Error) => void): SqlEngine<Tables> =>
  "sqlite" in location ? openSqlite(location.sqlite) : openPostgres(location.postgres, onError);

/** Key of the PostgreSQL advisory lock that is held while tables are created. The value is arbitrary. */
const ADVISORY_LOCK = 7_117_005n;

/**
 * Runs statements that create any missing tables or indexes, in one transaction. It is safe for several processes to
 * call this at the same time.
 */
export function createMissing<Tables>({ db, kind }: SqlEngine<Tables>, statements: readonly string[]): Promise<void> {
  return db.transaction().execute(async (tx) => {
    if (kind === "postgres") await sql`select pg_advisory_xact_lock(${ADVISORY_LOCK})`.execute(tx);
    for (const statement of statements) await sql.raw(statement).execute(tx);
  });
}
