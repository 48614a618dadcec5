import { openPostgres } from "./postgres";
import type { SqlEngine, StoreLocation } from "./sqlEngine";
import { openSqlite } from "./sqlite";

/** The default size of a service's pool. A site has many of them, which must fit PostgreSQL's default limit together. */
export const SERVICE_CONNECTIONS = 5;

/** Opens or creates a service's database. `onError` receives the errors of PostgreSQL's broken connections. */
export function openEngine<Tables>(
  location: StoreLocation,
  onError: (error: Error) => void,
  connections = SERVICE_CONNECTIONS,
): SqlEngine<Tables> {
  return "sqlite" in location ? openSqlite(location.sqlite) : openPostgres(location.postgres, onError, { connections });
}
