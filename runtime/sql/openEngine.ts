import { openPostgres } from "./postgres";
import type { SqlEngine, StoreLocation } from "./sqlEngine";
import { openSqlite } from "./sqlite";

/** Opens or creates a service's database. `onError` receives the errors of PostgreSQL's broken connections. */
export const openEngine = <Tables>(location: StoreLocation, onError: (error: Error) => void): SqlEngine<Tables> =>
  "sqlite" in location ? openSqlite(location.sqlite) : openPostgres(location.postgres, onError);
