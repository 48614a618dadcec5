import { DatabaseError, type PoolClient, type QueryResultRow } from "pg";
import { TimedOut, orAborted, within } from "../../../../../runtime/async/abort";
import { insist, type RetryOptions } from "../../../../../runtime/async/loop";
import { RelayerError, describeError } from "../../../../../runtime/errors";
import { systemClock } from "../../../../../runtime/systemClock";
import { QUERY_CANCELED, limitedQuery } from "../../../../../runtime/sql/limitedQuery";
import { PostgresConnections } from "../../../../../runtime/sql/postgresConnections";
import { backoffMs } from "../../../../../sdk/backoff";

/** One connection each for frames, the lease, checkpoints and loans, so that none of them waits for another. */
export const LOG_CONNECTIONS = 4;
/** Time for a connection or a response. For responses, it doubles with each repetition, to allow for large rows. */
const TIMEOUT_MS = 3_000;
/** The limit at which the time for a response stops doubling. */
const MAX_TIMEOUT_MS = 60_000;
const BACKOFF_MS = 50;
const MAX_BACKOFF_MS = 500;

/**
 * The connections to the database that holds the log. It uses `pg` directly, because Kysely does not pass on the
 * server's warnings.
 */
export class LogDatabase {
  private readonly pool: PostgresConnections;

  constructor(url: string) {
    this.pool = new PostgresConnections(url, {
      max: LOG_CONNECTIONS,
      connectionTimeoutMillis: TIMEOUT_MS,
      applicationName: "sequencer log",
      // A broken connection is discarded, and the statement that it was running reports the error.
      onError: () => undefined,
    });
  }

  /**
   * Repeats a statement until the server confirms it, and returns its rows. Rejects only when `signal` aborts.
   *
   * If a write's outcome is unknown, repeating it is the only safe way to settle it. A read could find a row that has
   * not reached the synchronous replica.
   */
  query<Row extends QueryResultRow>(
    text: string,
    values: readonly unknown[],
    onError: RetryOptions["onError"],
    signal: AbortSignal,
  ): Promise<readonly Row[]> {
    let timeouts = 0;
    const attempt = async (): Promise<readonly Row[]> => {
      const timeoutMs = backoffMs(timeouts, { firstMs: TIMEOUT_MS, maxMs: MAX_TIMEOUT_MS, isExact: true });
      try {
        return await this.once<Row>(text, values, timeoutMs, signal);
      } catch (cause) {
        signal.throwIfAborted();
        const isTimeout =
          cause instanceof TimedOut || (cause instanceof DatabaseError && cause.code === QUERY_CANCELED);
        if (isTimeout) timeouts += 1;
        const message = `The database of the sequencer's log has not confirmed a statement: ${describeError(cause)}`;
        throw new RelayerError("STORE_UNAVAILABLE", message, { retriable: true, cause });
      }
    };
    const retries = { clock: systemClock, backoffMs: BACKOFF_MS, maxBackoffMs: MAX_BACKOFF_MS, onError };
    return insist(attempt, retries, signal);
  }

  /** Closes the connections in the background, because a server that is cut off never confirms that. */
  close(): void {
    this.pool.close().catch(() => undefined);
  }

  private async once<Row extends QueryResultRow>(
    text: string,
    values: readonly unknown[],
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<readonly Row[]> {
    const { pool } = this;
    const client = await connect(pool, signal);
    let warning: string | undefined;
    let isBroken = true;
    // If the wait for the synchronous replica is canceled, PostgreSQL reports a success with a warning. The SQLSTATE is
    // checked, because the severity is translated. Class 00 is for notices that are not warnings.
    const onNotice = ({
      code,
      message,
    }: {
      readonly code?: string | undefined;
      readonly message?: string | undefined;
    }) => {
      if (code?.startsWith("00") !== true) warning = message ?? code;
    };
    client.on("notice", onNotice);
    try {
      const { rows } = await within(timeoutMs, signal, (until) =>
        orAborted(limitedQuery<Row>(client, text, values, timeoutMs), until),
      );
      isBroken = false;
      if (warning !== undefined) throw new Error(warning);
      return rows;
    } finally {
      pool.release(client.off("notice", onNotice), isBroken);
    }
  }
}

async function connect(pool: PostgresConnections, signal: AbortSignal): Promise<PoolClient> {
  signal.throwIfAborted();
  const connecting = pool.connect();
  try {
    return await orAborted(connecting, signal);
  } catch (error) {
    connecting.then((client) => pool.release(client, false)).catch(() => undefined);
    throw error;
  }
}
