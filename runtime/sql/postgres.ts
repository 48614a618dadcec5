import {
  CompiledQuery,
  Kysely,
  PostgresDialect,
  PostgresDriver,
  type DatabaseConnection,
  type PostgresPool,
  type PostgresPoolClient,
} from "kysely";
import { Pool, types, type PoolClient } from "pg";
import { RelayerError, describeError } from "../errors";
import type { SqlEngine } from "./sqlEngine";
import { PostgresNotifier } from "./postgresNotifier";

const CONNECTIONS = 10;
/**
 * Time after which the server ends an idle transaction, so that a paused process does not hold its locks. Hashing
 * between two statements may take seconds on a busy machine; other processes wait longer than this for a lock.
 */
const IDLE_TRANSACTION_MS = 20_000;
/** Time without a response after which the database server is considered unavailable. */
const RESPONSE_TIMEOUT_MS = 30_000;

/**
 * Matches the codes of errors that do not depend on the statement. They are those of the network, and PostgreSQL's for
 * a broken connection (08), a lack of resources (53), a shutdown (57P), an idle transaction that was ended (25P03), and
 * a server that has become a read-only replica (25006).
 */
const OUTAGE_CODES = /^(E[A-Z_]+$|08|53|57P|25P03|25006)/;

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
  limits: { readonly queryTimeoutMs?: number; readonly idleTransactionMs?: number } = {},
): SqlEngine<Tables> {
  const pool = new Pool({
    connectionString: url,
    max: CONNECTIONS,
    connectionTimeoutMillis: 10_000,
    query_timeout: limits.queryTimeoutMs ?? RESPONSE_TIMEOUT_MS,
    keepAlive: true,
    types: bigintTypes,
    application_name: "relayer",
  });
  pool.on("error", onError);
  // The pool handles errors of idle connections only; an unhandled one in a transaction would end the process.
  pool.on("connect", (client) => client.on("error", onError));
  const dialect = new BoundedDialect(withoutBroken(pool), limits.idleTransactionMs ?? IDLE_TRANSACTION_MS);
  const db = new Kysely<Tables>({ dialect });
  const notifier = new PostgresNotifier(url, pool, onError);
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

/**
 * Wraps the pool so that a connection is discarded after a statement gets no response. Otherwise, a late response could
 * be mistaken for the result of the next statement.
 */
function withoutBroken(pool: Pool): PostgresPool {
  return {
    connect: async () => bounded(await pool.connect().catch(rethrow)),
    end: () => pool.end(),
  } as PostgresPool;
}

/** Throws an error again, as a retriable `STORE_UNAVAILABLE` if the database is unreachable or does not respond. */
function rethrow(error: unknown): never {
  const { code } = error as { readonly code?: unknown };
  if (code !== undefined && !OUTAGE_CODES.test(String(code))) throw error;
  throw new RelayerError("STORE_UNAVAILABLE", describeError(error) || String(code), { retriable: true, cause: error });
}

function bounded(client: PoolClient): PostgresPoolClient {
  let isTimedOut = false;
  return {
    query: async (text: string, parameters: readonly unknown[]) => {
      if (isTimedOut) rethrow(new Error("the database connection was abandoned after a timeout"));
      try {
        return await client.query(text, [...parameters]);
      } catch (error) {
        // Errors returned by the server have a code, so an error without one means that no response arrived.
        isTimedOut = !(error instanceof Error && "code" in error);
        return rethrow(error);
      }
    },
    release: () => client.release(isTimedOut),
  } as unknown as PostgresPoolClient;
}
