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
import type { SqlEngine } from "./sqlEngine";
import { PostgresNotifier } from "./postgresNotifier";

const CONNECTIONS = 10;
/**
 * Time after which the server ends an idle transaction, so that a paused process does not hold its locks. Hashing
 * between two statements may take seconds on a busy machine; other processes wait longer than this for a lock.
 */
const IDLE_TRANSACTION_MS = 20_000;
/** Time after which a silent server counts as unavailable. */
const RESPONSE_TIMEOUT_MS = 30_000;

/** Parses `int8` as bigint; leaves other types to pg. */
const bigintTypes: typeof types = Object.assign(Object.create(types) as typeof types, {
  getTypeParser: ((oid: number, format?: "text" | "binary") =>
    oid === types.builtins.INT8 && format !== "binary"
      ? (value: string) => BigInt(value)
      : types.getTypeParser(oid, format as "text")) as typeof types.getTypeParser,
});

/**
 * Opens a connection pool to a PostgreSQL server. `onError` receives errors of broken connections, idle or in use. An
 * `queryTimeoutMs` of 0 disables the timeout.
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
    close: async () => {
      await notifier.close();
      await db.destroy();
    },
  };
}

/** PostgreSQL dialect whose idle transactions time out. */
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

  // Set in the transaction: poolers reject it as a connection parameter, or share the connection with others.
  override async beginTransaction(connection: DatabaseConnection): Promise<void> {
    const begin = `begin; set local idle_in_transaction_session_timeout = ${this.idleMs}`;
    await connection.executeQuery(CompiledQuery.raw(begin));
  }
}

/**
 * Wraps the pool so that a connection is discarded after an unanswered statement: the next answer might belong to that
 * one.
 */
function withoutBroken(pool: Pool): PostgresPool {
  return {
    connect: async () => bounded(await pool.connect()),
    end: () => pool.end(),
  } as PostgresPool;
}

function bounded(client: PoolClient): PostgresPoolClient {
  let isTimedOut = false;
  return {
    query: async (text: string, parameters: readonly unknown[]) => {
      if (isTimedOut) throw new Error("the database connection was abandoned after a timeout");
      try {
        return await client.query(text, [...parameters]);
      } catch (error) {
        // Errors of the server have a code.
        isTimedOut = !(error instanceof Error && "code" in error);
        throw error;
      }
    },
    release: () => client.release(isTimedOut),
  } as unknown as PostgresPoolClient;
}
