import type { ConnectionOptions } from "node:tls";
import { Pool, type Client, type ClientConfig, type PoolClient, type PoolConfig } from "pg";
import { fileProblem } from "../../sdk/store/userFile";
import { CONNECTION_LIFETIME_MS } from "../../sdk/transport/connectionLifetime";
import { RelayerError, describeError } from "../errors";
import { parsePostgresUrl, type PostgresAddress } from "./postgresUrl";
import { readPemFile } from "../secrets/secretFile";

/** Advice for a failed TLS handshake. The first entry whose pattern matches the error's code and message applies. */
const TLS_ADVICE = [
  {
    pattern: /does not support SSL/,
    advice: "Enable TLS on the server. If only you can use the network to it, you can add sslmode=disable to the URL.",
  },
  {
    pattern: /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_SIGNATURE_FAILURE|CERT_UNTRUSTED/,
    advice:
      "Get the certificate of the server's certificate authority from your provider, and add " +
      "sslmode=verify-full&sslrootcert=<file> to the URL.",
  },
  {
    pattern: /ALTNAME_INVALID/,
    advice: "Use a host name that the certificate lists. If it lists none, use sslmode=verify-ca with sslrootcert.",
  },
  {
    pattern: /CERT_(HAS_EXPIRED|NOT_YET_VALID)/,
    advice: "Renew the server's certificate, or correct this machine's clock.",
  },
  { pattern: /ERR_OSSL|ERR_SSL|client certificate/, advice: "Check sslcert, sslkey and sslpassword in the URL." },
  { pattern: /pg_hba.*no encryption/, advice: "If the server requires TLS, add sslmode=verify-full to the URL." },
];

function readTlsFile({ name, files }: PostgresAddress, parameter: keyof PostgresAddress["files"]): string | undefined {
  const path = files[parameter];
  try {
    return path === undefined ? undefined : readPemFile(path);
  } catch (cause) {
    const message = `Cannot use ${path}, which is the ${parameter} of ${name}: ${fileProblem(cause)}`;
    throw new RelayerError("CONFIG_INVALID", message, { cause });
  }
}

function tlsOptionsOf(address: PostgresAddress): ConnectionOptions {
  return {
    ca: readTlsFile(address, "sslrootcert"),
    cert: readTlsFile(address, "sslcert"),
    key: readTlsFile(address, "sslkey"),
    passphrase: address.keyPassword,
    rejectUnauthorized: address.sslMode !== "no-verify",
    ...(address.sslMode === "verify-ca" && { checkServerIdentity: () => undefined }),
  };
}

/**
 * Returns the driver's settings for a URL. They always include the host, port, database and TLS mode, so variables such
 * as `PGHOST` and `PGSSLMODE` have no effect.
 * @throws CONFIG_INVALID if the URL is invalid, or if a file that it names cannot be read.
 */
export function clientConfigOf(url: string, applicationName: string): ClientConfig {
  const address = parsePostgresUrl(url);
  const { host, port, database, user, password, options } = address;
  return {
    host,
    port,
    database,
    user,
    password,
    options,
    ssl: address.sslMode !== "disable" && tlsOptionsOf(address),
    keepAlive: true,
    application_name: address.applicationName ?? applicationName,
  };
}

/** Closes a connection without waiting for the server, which never responds if it is cut off. */
export function closeNow(client: Client): void {
  void client.end();
  client.connection.stream.destroy();
}

export interface ConnectionsOptions extends Pick<
  PoolConfig,
  "max" | "connectionTimeoutMillis" | "query_timeout" | "types"
> {
  /** The name under which the server lists the connections. */
  readonly applicationName: string;
  /** Defaults to `CONNECTION_LIFETIME_MS`. A connection that is in use is closed when it is released. */
  readonly lifetimeMs?: number | undefined;
  /** Receives the errors of broken connections, whether idle or in use. */
  readonly onError: (error: Error) => void;
  /** Called when an outage has ended the use of all present connections. */
  readonly onOutage?: () => void;
}

/**
 * A pool of connections to a PostgreSQL server. Each connection has a limited lifetime. Once one has shown an outage,
 * neither it nor any other that was open at the time is handed out again, because they probably lead to the same server.
 */
export class PostgresConnections {
  private pool: Pool | undefined;
  private isClosed = false;
  /** The connections that were opened after the latest outage. */
  private trusted = new WeakSet<PoolClient>();

  constructor(
    private readonly url: string,
    private readonly options: ConnectionsOptions,
  ) {}

  /**
   * Returns a connection, which the caller must pass to `release`.
   * @throws STORE_UNAVAILABLE with advice if TLS fails, CONFIG_INVALID if the URL is unusable, or the driver's error.
   */
  async connect(): Promise<PoolClient> {
    if (this.isClosed) throw new Error("the connections to the database have been closed");
    this.pool ??= this.openPool();
    const client = await this.pool.connect().catch((error: unknown) => Promise.reject(this.explain(error)));
    if (this.trusted.has(client)) return client;
    this.release(client, true);
    return this.connect();
  }

  /** Returns a connection to the pool, or closes it if it has shown an outage. */
  release(client: PoolClient, hadOutage: boolean): void {
    if (hadOutage && this.trusted.has(client)) {
      this.trusted = new WeakSet();
      this.options.onOutage?.();
    }
    const isDiscarded = !this.trusted.has(client);
    client.release(isDiscarded);
    if (isDiscarded) closeNow(client);
  }

  /** Closes the connections, and resolves when all of them have been released. */
  async close(): Promise<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    await this.pool?.end();
  }

  private openPool(): Pool {
    const { applicationName, lifetimeMs = CONNECTION_LIFETIME_MS, onError, onOutage: _, ...limits } = this.options;
    const config = clientConfigOf(this.url, applicationName);
    const pool = new Pool({ ...config, ...limits, maxLifetimeSeconds: lifetimeMs / 1_000 });
    pool.on("error", onError);
    pool.on("connect", (client) => {
      this.trusted.add(client);
      // The pool handles errors of idle connections only. An unhandled one in a transaction would end the process.
      client.on("error", onError);
    });
    return pool;
  }

  /** Adds advice to an error of the TLS handshake, and returns any other error unchanged. */
  private explain(cause: unknown): unknown {
    const reason = describeError(cause);
    const { code } = cause as NodeJS.ErrnoException;
    const advice = TLS_ADVICE.find(({ pattern }) => pattern.test(`${code} ${reason}`))?.advice;
    if (advice === undefined) return cause;
    const message = `Cannot connect securely to ${parsePostgresUrl(this.url).name} (${reason}). ${advice}`;
    return new RelayerError("STORE_UNAVAILABLE", message, { retriable: true, cause });
  }
}
