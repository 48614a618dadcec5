import {
  CompiledQuery,
  Kysely,
  PostgresDialect,
  PostgresDriver,
  type DatabaseConnection,
  type PostgresPool,
  type PostgresPoolClient,
} from "kysely";
import { types, type PoolClient, type QueryResult } from "pg";
import { RelayerError, describeError } from "../errors";
import { limitedQuery, serverTimeoutMs } from "./limitedQuery";
import type { SqlEngine } from "./sqlEngine";
import { PostgresConnections } from "./postgresConnections";
import { PostgresNotifier } from "./postgresNotifier";

/** The default size of a pool. */
export const CONNECTIONS = 10;
/**
 * Time after which the server ends an idle transaction, so that a paused process does not hold its locks. Hashing
 * between two statements may take seconds on a busy machine; other processes wait longer than this for a lock.
 */
const IDLE_TRANSACTION_MS = 20_000;
/** Time without a response after which the database server is considered unavailable. */
const RESPONSE_TIMEOUT_MS = 30_000;

/**
 * Matches the codes of errors that do not depend on the statement. They are those of the network, and PostgreSQL's for
 * a broken connection (08), a lack of resources (53), a shutdown (57P), a failing disk (58), an idle transaction that was
 * ended (25P03), a timeout (57014), and a server that has become read-only (25006).
 */
const OUTAGE_CODES = /^(E[A-Z_]+$|08|53|57P|57014|58|25P03|25006)/;
/** Matches the statements that change no data. */
const READ_ONLY = /^\s*(select|show|notify)\b/i;
/** Matches the statements that begin a transaction. */
const BEGINS = /^\s*(begin|start transaction)\b/i;

/** Parses `int8` as bigint; leaves other types to pg. */
const bigintTypes: typeof types = Object.assign(Object.create(types) as typeof types, {
  getTypeParser: ((oid: number, format?: "text" | "binary") =>
    oid === types.builtins.INT8 && format !== "binary"
      ? (value: string) => BigInt(value)
      : types.getTypeParser(oid, format as "text")) as typeof types.getTypeParser,
});

/**
 * Opens a connection pool to a PostgreSQL server. `onError` receives the errors of broken connections, whether idle or
 * in use. A `queryTimeoutMs` of 0 disables the timeout.
 */
export function openPostgres<Tables>(
  url: string,
  onError: (error: Error) => void,
  limits: {
    readonly connections?: number;
    readonly queryTimeoutMs?: number;
    readonly idleTransactionMs?: number;
    readonly lifetimeMs?: number | undefined;
  } = {},
): SqlEngine<Tables> {
  const timeoutMs = limits.queryTimeoutMs ?? RESPONSE_TIMEOUT_MS;
  const connections = new PostgresConnections(url, {
    max: limits.connections ?? CONNECTIONS,
    connectionTimeoutMillis: 10_000,
    query_timeout: timeoutMs,
    types: bigintTypes,
    applicationName: "relayer",
    lifetimeMs: limits.lifetimeMs,
    onError,
    onOutage: () => notifier.reconnect(),
  });
  const dialect = new BoundedDialect(
    kyselyPool(connections, timeoutMs),
    limits.idleTransactionMs ?? IDLE_TRANSACTION_MS,
  );
  const db = new Kysely<Tables>({ dialect });
  const sender = { query: (text: string) => db.executeQuery(CompiledQuery.raw(text)) };
  const notifier = new PostgresNotifier(url, sender, onError, limits.lifetimeMs);
  return {
    kind: "postgres",
    db,
    notifier,
    withoutTimeout: () => openPostgres(url, onError, { ...limits, queryTimeoutMs: 0 }),
    close: async () => {
      await notifier.close();
      await db.destroy();
    },
  };
}

/**
 * PostgreSQL dialect whose transactions time out when idle, and whose commits wait for the disk and for any synchronous
 * replica. A statement outside a transaction follows the server's defaults, so use a transaction for durable data.
 */
class BoundedDialect extends PostgresDialect {
  constructor(
    private readonly pool: PostgresPool,
    private readonly idleMs: number,
  ) {
    super({ pool });
  }

  override createDriver(): PostgresDriver {
    return new BoundedDriver(this.pool, this.idleMs);
  }
}

class BoundedDriver extends PostgresDriver {
  constructor(
    pool: PostgresPool,
    private readonly idleMs: number,
  ) {
    super({ pool });
  }

  // Each transaction sets these itself, because connection poolers reject them as connection parameters or share the
  // connection with other clients.
  override async beginTransaction(connection: DatabaseConnection): Promise<void> {
    const timeout = `set local idle_in_transaction_session_timeout = ${this.idleMs}`;
    const begin = `begin; ${timeout}; set local synchronous_commit = on`;
    await connection.executeQuery(CompiledQuery.raw(begin));
  }
}

/** Adapts the connections to Kysely. */
function kyselyPool(connections: PostgresConnections, timeoutMs: number): PostgresPool {
  return {
    connect: async () => bounded(await connections.connect().catch(rethrow), connections, timeoutMs),
    end: () => connections.close(),
  } as PostgresPool;
}

/** True if an error does not depend on the statement. The server's errors have a code, so one without is a timeout. */
function isOutage(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown };
  return code === undefined || OUTAGE_CODES.test(String(code));
}

/** Throws an error again, as a retriable `STORE_UNAVAILABLE` if the database is unreachable or does not respond. */
function rethrow(error: unknown): never {
  if (!isOutage(error)) throw error;
  const message = describeError(error) || String((error as NodeJS.ErrnoException).code);
  throw new RelayerError("STORE_UNAVAILABLE", message, { retriable: true, cause: error });
}

/**
 * Runs a statement under the server's timeout. A write outside a transaction gets one of its own, so that it is never
 * committed after its caller has stopped waiting, for example because it was queued in a pooler.
 */
async function run(
  client: PoolClient,
  text: string,
  values: readonly unknown[],
  timeoutMs: number,
): Promise<QueryResult> {
  if (timeoutMs === 0 || client.getTransactionStatus() !== "I") return client.query(text, [...values]);
  const limit = `set local statement_timeout = ${serverTimeoutMs(timeoutMs)}`;
  if (BEGINS.test(text)) return client.query(`${text}; ${limit}`);
  if (READ_ONLY.test(text)) return limitedQuery(client, text, values, timeoutMs);
  await client.query(`begin; ${limit}`);
  const result = await client.query(text, [...values]).catch(async (error: unknown): Promise<never> => {
    if (!isOutage(error)) await client.query("rollback");
    throw error;
  });
  await client.query("commit");
  return result;
}

/**
 * Wraps a connection so that it runs no statement after an outage, not even the rollback of its transaction. The server
 * rolls back when the connection closes, and a late response could be mistaken for the result of the next statement.
 */
function bounded(client: PoolClient, connections: PostgresConnections, timeoutMs: number): PostgresPoolClient {
  let outage: unknown;
  return {
    query: async (text: string, parameters: readonly unknown[]) => {
      if (outage !== undefined) rethrow(outage);
      try {
        return await run(client, text, parameters, timeoutMs);
      } catch (error) {
        if (isOutage(error)) outage = error;
        return rethrow(error);
      }
    },
    release: () => connections.release(client, outage !== undefined),
  } as unknown as PostgresPoolClient;
}
