import { Query, type Connection, type PoolClient, type QueryResult, type QueryResultRow } from "pg";

/*
 * A timer in the client does not end a statement. The server does not notice a closed connection while the statement
 * waits for a lock, so it keeps the session and applies the statement later. The server therefore needs its own timeout.
 *
 * That is set for each transaction, because poolers reject it as a connection parameter or share the session with other
 * clients. A cancel request is no alternative: it would also end a commit's wait for the synchronous replica, and other
 * sessions would then see data that a failover can lose.
 */

/** The SQLSTATE of a statement that the server has ended. */
export const QUERY_CANCELED = "57014";
/** The server's share of a timeout. It ends the statement before the client stops waiting for the response. */
const SERVER_SHARE = 0.9;

/** Returns the server's `statement_timeout` for a client that waits this long. Zero disables both. */
export const serverTimeoutMs = (timeoutMs: number): number => Math.ceil(SERVER_SHARE * timeoutMs);

/**
 * Runs a statement outside a transaction, which the server ends shortly before `timeoutMs` has passed. The limit is
 * sent together with the statement and shares its implicit transaction, so it costs no round trip.
 */
export async function limitedQuery<Row extends QueryResultRow>(
  client: PoolClient,
  text: string,
  values: readonly unknown[],
  timeoutMs: number,
): Promise<QueryResult<Row>> {
  const limit = `select where set_config('statement_timeout', '${serverTimeoutMs(timeoutMs)}', true) is null`;
  const results =
    values.length === 0
      ? await client.query<Row>(`${limit}; ${text}`)
      : await queryAfter<Row>(client, limit, text, values);
  // The driver returns a list if several statements have completed.
  return [results].flat().at(-1) as QueryResult<Row>;
}

/** Runs a statement with parameters, preceded by one that returns no rows. */
function queryAfter<Row extends QueryResultRow>(
  client: PoolClient,
  first: string,
  text: string,
  values: readonly unknown[],
): Promise<QueryResult<Row>> {
  return new Promise((resolve, reject) => {
    const query = new Query<Row>(text, [...values], (error, results) => (error ? reject(error) : resolve(results)));
    const submit = query.submit.bind(query);
    query.submit = (connection: Connection): void => {
      connection.stream.cork();
      try {
        connection.parse({ name: "", text: first, types: [] }, true);
        connection.bind({}, true);
        connection.execute({}, true);
        return submit(connection);
      } finally {
        connection.stream.uncork();
      }
    };
    client.query(query);
  });
}
