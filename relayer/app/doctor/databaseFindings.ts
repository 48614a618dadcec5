import { lookup } from "node:dns/promises";
import { sql } from "kysely";
import { documentLink } from "../../../runtime/hints";
import { isPrivateIp } from "../../../runtime/http/publicIp";
import { openPostgres } from "../../../runtime/sql/postgres";
import { parsePostgresUrl } from "../../../runtime/sql/postgresUrl";
import type { RelayerConfig } from "../../config/config";
import { find, type Finding } from "./finding";

const SUBJECT = "database";
const seeGuide = (): string => `See ${documentLink("docs/guides/operate/postgresql.md#encrypt-the-connection")}`;

/** Returns the URLs of the PostgreSQL databases that a relayer uses. */
export function databaseUrlsOf({ store, rollup }: RelayerConfig): readonly string[] {
  const urls = ["postgres" in store ? store.postgres : undefined, rollup?.sequencer?.postgres];
  return urls.filter((url) => url !== undefined);
}

/**
 * Checks the connection to each PostgreSQL database. One without verified TLS fails unless its host is private, in
 * which case it is a warning. A connection within this machine needs no TLS.
 */
export function databaseFindings(urls: readonly string[]): Promise<readonly Finding[]> {
  return Promise.all([...new Set(urls)].map(databaseFinding));
}

async function databaseFinding(url: string): Promise<Finding> {
  const { name, host, isLocal, sslMode } = parsePostgresUrl(url);
  const check = `has a secure connection to ${name}`;
  const isVerified = sslMode === "verify-full" || sslMode === "verify-ca";
  if (isVerified || isLocal) {
    return find(SUBJECT, check, `Check the URL and the server. ${seeGuide()}`, async () => {
      const { db, close } = openPostgres(url, () => undefined);
      await sql`select 1`.execute(db).finally(close);
      return isVerified ? "TLS with a verified certificate" : "on this machine";
    });
  }
  const addresses = await lookup(host, { all: true }).catch(() => []);
  const isPrivate = addresses.length > 0 && addresses.every(({ address }) => isPrivateIp(address));
  const weakness = sslMode === "disable" ? "the connection is unencrypted" : "the server's certificate is not verified";
  return {
    subject: SUBJECT,
    check,
    ok: isPrivate,
    isWarning: isPrivate,
    detail: `${weakness}, so anyone on ${isPrivate ? "your private network" : "the route to it"} can change the data`,
    remedy: `Remove sslmode=${sslMode} from the URL. ${seeGuide()}`,
  };
}
