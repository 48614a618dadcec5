import { sql } from "kysely";
import { documentLink } from "../../../runtime/hints";
import { CONNECTIONS, openPostgres } from "../../../runtime/sql/postgres";
import { parsePostgresUrl } from "../../../runtime/sql/postgresUrl";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import type { RelayerConfig } from "../../config/config";
import { LOG_CONNECTIONS } from "../../layer2/sequencer/storage/postgres/logDatabase";
import type { Finding } from "./finding";

/** The most connections that a program opens to a database. */
export interface Demand {
  readonly url: string;
  readonly connections: number;
}

/** The connections that listen for notifications, migrate a store, or run a periodic check. */
export const EXTRA_CONNECTIONS = 2;

export const demandOf = (store: StoreLocation, connections: number): readonly Demand[] =>
  "postgres" in store ? [{ url: store.postgres, connections }] : [];

/** Returns what one process of a relayer needs. */
export function relayerDemands({ store, rollup }: RelayerConfig): readonly Demand[] {
  const log = rollup?.sequencer?.postgres;
  return [
    ...demandOf(store, CONNECTIONS + EXTRA_CONNECTIONS),
    ...(log === undefined ? [] : [{ url: log, connections: LOG_CONNECTIONS }]),
  ];
}

/**
 * Compares the demands on each PostgreSQL server with its limit. An excess is only a warning, because the pools fill
 * under load only, and a pooler may stand between. A server that cannot be reached is left to `databaseFindings`.
 */
export async function connectionFindings(demands: readonly Demand[]): Promise<readonly Finding[]> {
  const byServer = Map.groupBy(demands, ({ url }) => {
    const { host, port } = parsePostgresUrl(url);
    return `${host}:${port}`;
  });
  const findings = await Promise.all([...byServer].map(([server, ofServer]) => connectionFinding(server, ofServer)));
  return findings.filter((finding) => finding !== undefined);
}

async function connectionFinding(server: string, demands: readonly Demand[]): Promise<Finding | undefined> {
  const limit = await limitOf(demands[0]?.url ?? "").catch(() => undefined);
  if (limit === undefined) return undefined;
  const needed = demands.reduce((sum, { connections }) => sum + connections, 0);
  const allowed = limit.max - limit.reserved;
  const guide = documentLink("docs/guides/operate/postgresql.md#allow-enough-connections");
  return {
    subject: "database",
    check: `allows enough connections at ${server}`,
    ok: true,
    detail: `the pools open up to ${needed} of the ${allowed} that max_connections allows`,
    ...(needed > allowed && {
      isWarning: true,
      remedy: `Set max_connections to at least ${needed + limit.reserved}, and restart PostgreSQL. See ${guide}`,
    }),
  };
}

/** Returns a server's `max_connections`, and how many of them only privileged roles can use. */
async function limitOf(url: string): Promise<{ readonly max: number; readonly reserved: number } | undefined> {
  const { db, close } = openPostgres(url, () => undefined);
  const query = sql<{ max: number; reserved: number }>`
    select current_setting('max_connections')::int as max, sum(setting::int)::int as reserved from pg_settings
    where name in ('superuser_reserved_connections', 'reserved_connections')`;
  const { rows } = await query.execute(db).finally(close);
  return rows[0];
}
