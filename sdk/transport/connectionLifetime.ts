/**
 * Time after which a pooled connection to a database or an HTTP server is replaced. When a host name moves to another
 * server, the old one may stay up and return stale data without any error. Only a new connection finds the new server.
 */
export const CONNECTION_LIFETIME_MS = 60_000;
