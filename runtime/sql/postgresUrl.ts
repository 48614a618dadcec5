import { isIPv4 } from "node:net";
import { RelayerError } from "../errors";
import { urlAmbiguity } from "../secretUrl";

/** The parameters that name a file. */
const FILE_PARAMETERS = ["sslrootcert", "sslcert", "sslkey"] as const;
const TLS_PARAMETERS = [...FILE_PARAMETERS, "sslpassword"];
const PARAMETERS = ["sslmode", ...TLS_PARAMETERS, "options", "application_name", "host", "port", "user", "password"];
/** Advice for the unsupported parameters that hosting providers put into their URLs. */
const PARAMETER_ADVICE = new Map([
  ["channel_binding", "Remove it, because the driver cannot enforce it. The server's certificate is verified instead"],
  ["pgbouncer", "It marks a pooler in transaction mode. Use the provider's direct URL, or its URL for session mode"],
  ["ssl", "Replace it with sslmode=verify-full, or with sslmode=disable to turn TLS off"],
]);
/** The value of `sslrootcert` that selects the public certificate authorities instead of a file. */
const PUBLIC_AUTHORITIES = "system";
const DEFAULT_PORT = "5432";

const EXPECTED = "Expected a URL such as postgres://user:password@host:5432/database";
const FORMAT =
  /^postgres(?:ql)?:\/\/(?:(?<user>[^:@/?]*)(?::(?<password>[^@/?]*))?@)?(?<host>\[[\da-f:.]+\]|[^:/?[\]]*)(?::(?<port>\d*))?(?:\/(?<database>[^/?]*))?(?:\?(?<query>.*))?$/i;

/** How a connection is protected. `verify-ca` checks the certificate but not its host name, and `no-verify` neither. */
export type SslMode = "verify-full" | "verify-ca" | "no-verify" | "disable";

/** The meaning of each accepted `sslmode`. Unlike in libpq, `require` and `prefer` do not skip the verification. */
const SSL_MODES = new Map<string, SslMode>([
  ["verify-full", "verify-full"],
  ["require", "verify-full"],
  ["prefer", "verify-full"],
  ["verify-ca", "verify-ca"],
  ["no-verify", "no-verify"],
  ["disable", "disable"],
]);

/** The decoded parts of a PostgreSQL URL. */
export interface PostgresAddress {
  /** A URL with only the user, host, port and database. It is the only form that may be printed. */
  readonly name: string;
  /** A host name, an IP address without brackets, or the folder of a Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly database: string;
  readonly user: string | undefined;
  readonly password: string | undefined;
  /** True for a loopback address or a Unix socket. */
  readonly isLocal: boolean;
  readonly sslMode: SslMode;
  /** The paths of the certificate authority, the client certificate and its key. */
  readonly files: Readonly<Partial<Record<(typeof FILE_PARAMETERS)[number], string>>>;
  /** The password of the key in `files`. */
  readonly keyPassword: string | undefined;
  /** Command-line options for the server's session. */
  readonly options: string | undefined;
  readonly applicationName: string | undefined;
}

function reject(problem: string): never {
  throw new RelayerError("CONFIG_INVALID", problem);
}

/**
 * Parses a PostgreSQL URL. Nothing else may interpret one, including the driver, so that what is checked and printed is
 * also what is connected to. A connection to another host uses verified TLS unless `sslmode` says otherwise.
 * @throws CONFIG_INVALID if the URL is malformed or ambiguous. The message never quotes the URL.
 */
export function parsePostgresUrl(url: string): PostgresAddress {
  if (!/^postgres(ql)?:\/\//.test(url)) reject(EXPECTED);
  const ambiguity = urlAmbiguity(url);
  if (ambiguity !== undefined) reject(ambiguity);
  if (/^[^/]*\/\/([^@]*@)?[^@/?]*,[^@]*$/.test(url)) {
    reject("The URL lists several hosts. Use one address that always leads to the primary server");
  }
  const parts = FORMAT.exec(url)?.groups ?? reject(EXPECTED);
  const query = parseQuery(parts.query ?? "");
  const part = (name: string): string | undefined => {
    const given = decodeURIComponent(parts[name] ?? "") || undefined;
    const inQuery = query.get(name) ?? given;
    if (given === undefined || given === inQuery) return inQuery;
    return reject(`The URL is ambiguous, because it gives the ${name} twice. Keep only the one that should apply`);
  };
  const host = part("host")?.replace(/^\[(.*)\]$/, "$1") ?? reject(`The URL has no host. ${EXPECTED}`);
  const port = Number(part("port") ?? DEFAULT_PORT);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) reject("Expected a port from 1 to 65535 in the URL");
  const user = part("user");
  const database = part("database") ?? user ?? reject(`The URL has no database. ${EXPECTED}`);
  const isSocket = host.startsWith("/");
  const isLocal = isSocket || /^(localhost|::1)$/i.test(host) || (isIPv4(host) && host.startsWith("127."));
  const files = filesOf(query);
  requirePrintable(user, [host, database, ...Object.values(files)]);
  const printedUser = user === undefined ? "" : `${encode(user)}@`;
  const printedHost = !isSocket && host.includes(":") ? `[${host}]` : encode(host);
  const printedPort = part("port") === undefined ? "" : `:${port}`;
  return {
    name: `postgres://${printedUser}${printedHost}${printedPort}/${encode(database)}`,
    host,
    port,
    database,
    user,
    password: part("password"),
    isLocal,
    sslMode: sslModeOf(query, files, isLocal),
    files,
    keyPassword: query.get("sslpassword"),
    options: query.get("options"),
    applicationName: query.get("application_name"),
  };
}

/** Rejects a URL in which a wrong separator may have made the password a piece of a part that is printed. */
function requirePrintable(user: string | undefined, others: readonly string[]): void {
  if (user?.includes(":")) {
    reject("The URL is ambiguous, because its user name contains a colon. Write a plain colon before the password");
  }
  if ([user, ...others].some((part) => part?.includes("="))) {
    reject(
      "The URL is ambiguous, because its user, host, database or a file's path contains =. " +
        "Start the parameters with ?, and separate them with &",
    );
  }
}

/** Percent-encodes a part of a URL. The result is also safe between a shell's single quotes. */
const encode = (text: string): string => encodeURIComponent(text).replaceAll("'", "%27");

function parseQuery(query: string): ReadonlyMap<string, string> {
  if (query.includes("+")) {
    reject("The URL is ambiguous, because its parameters contain a +. Write %2B for a plus sign, and %20 for a space");
  }
  const values = new Map<string, string>();
  for (const pair of query.split("&").filter((each) => each !== "")) {
    const [, name = "", value = ""] = /^(\w+)=(.+)$/.exec(pair) ?? [];
    const advice = PARAMETER_ADVICE.get(name);
    if (advice !== undefined) reject(`The URL has the parameter ${name}. ${advice}`);
    if (!PARAMETERS.includes(name)) {
      // What looks like a name can be the rest of a password that contains an ampersand.
      const which =
        name === "" || query.includes("password=") ? "an empty or unknown parameter" : `the parameter ${name}`;
      reject(`The URL has ${which}. Remove it, or write & in a value as %26. Supported: ${PARAMETERS.join(", ")}`);
    }
    if (values.has(name)) reject(`The URL is ambiguous, because it gives ${name} twice. Remove one of them`);
    values.set(name, decodeURIComponent(value));
  }
  return values;
}

function filesOf(query: ReadonlyMap<string, string>): PostgresAddress["files"] {
  if (query.has("sslcert") !== query.has("sslkey")) reject("A client certificate needs both sslcert and sslkey");
  const named = FILE_PARAMETERS.filter((name) => query.has(name) && query.get(name) !== PUBLIC_AUTHORITIES);
  return Object.fromEntries(named.map((name) => [name, query.get(name)]));
}

function sslModeOf(query: ReadonlyMap<string, string>, files: PostgresAddress["files"], isLocal: boolean): SslMode {
  const tlsParameter = TLS_PARAMETERS.find((name) => query.has(name));
  const usual = isLocal && tlsParameter === undefined ? "disable" : "verify-full";
  const mode =
    SSL_MODES.get(query.get("sslmode") ?? usual) ??
    reject(`Expected one of ${[...SSL_MODES.keys()].join(", ")} as sslmode`);
  if (mode === "disable" && tlsParameter !== undefined) {
    reject(`The URL is ambiguous, because it has both sslmode=disable and ${tlsParameter}. Remove one of them`);
  }
  if (mode === "verify-ca" && files.sslrootcert === undefined) {
    reject("sslmode=verify-ca needs sslrootcert=<file>, because anyone can get a certificate from a public authority");
  }
  return mode;
}

/** Returns a valid PostgreSQL URL with the path of each file that it names replaced. */
export function mapPostgresFiles(url: string, replace: (path: string, parameter: string) => string): string {
  let mapped = url;
  for (const [name, path] of Object.entries(parsePostgresUrl(url).files)) {
    const replaced = replace(path, name);
    if (replaced === path) continue;
    // A password can look like a parameter, but it is followed by an `@`.
    const value = new RegExp(`(?<=[?&]${name}=)[^&@]*(?=[^@]*$)`);
    mapped = mapped.replace(value, () => encode(replaced).replaceAll("%2F", "/"));
  }
  return mapped;
}

/** Identifies a database without its user and options. Two URLs with the same result lead to the same database. */
export function databaseIdOf(url: string): string {
  const { host, port, database } = parsePostgresUrl(url);
  return `${host}:${port}/${database}`;
}
