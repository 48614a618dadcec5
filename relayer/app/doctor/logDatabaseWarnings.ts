import { sql } from "kysely";
import { documentLink } from "../../../runtime/hints";
import { openPostgres } from "../../../runtime/sql/postgres";
import { parsePostgresUrl } from "../../../runtime/sql/postgresUrl";

const seeGuide = (): string => `See ${documentLink("docs/guides/operate/postgresql.md#prepare-the-database")}`;

interface Replication {
  readonly standbys: string;
  readonly replicas: bigint;
}

/**
 * Returns warnings about the database that holds the sequencer's log: whether it can lose acknowledged transactions, and
 * whether another service can write to it. It returns none if the database is unreachable, which a check reports.
 * @param others The database URLs of the other services, by the name of their setting.
 */
export async function logDatabaseWarnings(
  postgres: string | undefined,
  others: Readonly<Record<string, string>> = {},
): Promise<readonly string[]> {
  if (postgres === undefined) return [];
  const { db, close } = openPostgres(postgres, () => undefined);
  try {
    const { rows } = await sql<Replication>`select current_setting('synchronous_standby_names') as standbys,
      (select count(*) from pg_stat_replication) as replicas`.execute(db);
    const problems = rows.flatMap(replicationProblems);
    for (const [setting, url] of Object.entries(others)) {
      // A role is a member of itself, and a superuser counts as a member of every role.
      const shared = await sql`select from pg_roles
        where rolname = ${parsePostgresUrl(url).user ?? ""} and pg_has_role(oid, current_user, 'member')`.execute(db);
      if (shared.rows.length > 0) problems.push(sharedRole(setting));
    }
    return problems.map((problem) => `! sequencer: ${problem} ${seeGuide()}`);
  } catch {
    return [];
  } finally {
    await close();
  }
}

function replicationProblems({ standbys, replicas }: Replication): string[] {
  if (standbys === "") {
    const loss = "so acknowledged transactions are lost if the database fails over.";
    const exception = "Ignore this only if your provider replicates the disk synchronously.";
    return [`the database has no synchronous replica, ${loss} Set synchronous_standby_names. ${exception}`];
  }
  return replicas === 0n ? ["the database's synchronous replica is not connected, so every commit waits for it."] : [];
}

const sharedRole = (setting: string): string =>
  `the database role in ${setting} can write the sequencer's log, so a flaw in a public service could cause an ` +
  "invalid batch and the loss of the bond. Give the sequencer a role and a database of its own.";
