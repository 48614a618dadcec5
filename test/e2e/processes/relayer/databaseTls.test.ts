import { readFileSync } from "node:fs";
import { expect } from "chai";
import { sql } from "kysely";
import { selfSignedCertificate } from "../../../../devnet/site/haproxy";
import { databaseFindings } from "../../../../relayer/app/doctor/databaseFindings";
import { PostgresLogStore } from "../../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { Store } from "../../../../relayer/store/store";
import { openPostgres } from "../../../../runtime/sql/postgres";
import { systemClock } from "../../../../runtime/systemClock";
import { failure } from "../../../support/expectError";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { until } from "../../../support/until";

/** An address that reaches this machine, but is not a loopback address, so it counts as another host. */
const OTHER_HOST = "0.0.0.0";

describe("TLS to PostgreSQL", () => {
  let secure: LocalPostgres;
  let plain: LocalPostgres;
  let ca: string;
  let client: { readonly ca: string; readonly key: string };

  const remote = (url: string, query = "", host = OTHER_HOST) => `${url.replace("127.0.0.1", host)}${query}`;

  async function isEncrypted(url: string): Promise<boolean | undefined> {
    const { db, close } = openPostgres(url, () => undefined);
    const own = sql<{ ssl: boolean }>`select ssl from pg_stat_ssl where pid = pg_backend_pid()`;
    return (await own.execute(db).finally(close)).rows[0]?.ssl;
  }

  before(async () => {
    const server = selfSignedCertificate(temporaryFolder("server-"), [OTHER_HOST]);
    ca = server.ca;
    client = selfSignedCertificate(temporaryFolder("client-"));
    plain = await startPostgres();
    secure = await startPostgres({
      "postgresql.auto.conf": "ssl = on\nssl_ca_file = 'clients.crt'",
      "pg_hba.conf": "hostssl guarded all all password clientcert=verify-ca\nhost postgres,store all all password",
      "server.crt": readFileSync(server.ca, "utf8"),
      "server.key": readFileSync(server.key, "utf8"),
      "clients.crt": readFileSync(client.ca, "utf8"),
    });
  });

  after(() => Promise.all([secure.stop(), plain.stop()]));

  it("encrypts the connections of the store, the notifier and the sequencer's log with a private authority", async () => {
    const url = remote(await secure.createDatabase("store"), `?sslrootcert=${ca}`);
    const store = await Store.open({ postgres: url });
    const log = new PostgresLogStore(url, "scope", systemClock);
    const ignore = (): void => undefined;
    const listener = { leaseChanged: ignore, framesLost: ignore, failed: ignore };
    const session = await log.begin(listener, new AbortController().signal);
    try {
      store.onAttested(ignore);
      await session.acquire();
      const kinds = sql`select distinct application_name as name, ssl
        from pg_stat_ssl join pg_stat_activity using (pid) where datname = 'store' and application_name <> ''`;
      await until("the notifier is connected", async () => (await kinds.execute(store.engine.db)).rows.length >= 3);
      expect((await kinds.execute(store.engine.db)).rows).to.have.deep.members(
        ["relayer", "relayer notifier", "sequencer log"].map((name) => ({ name, ssl: true })),
      );
    } finally {
      await session.close();
      await Promise.all([log.close(), store.close()]);
    }
  });

  it("fails with advice if the authority is unknown or another one", async () => {
    for (const query of ["", "?sslmode=require", `?sslrootcert=${client.ca}`]) {
      const { code, message } = await failure(isEncrypted(remote(secure.url, query)));
      expect(code).to.equal("STORE_UNAVAILABLE");
      expect(message).to.contain("sslrootcert=<file>").and.not.to.contain("relayer:relayer");
    }
  });

  it("rejects a certificate for another host, unless sslmode is verify-ca", async () => {
    const url = remote(secure.url, `?sslrootcert=${ca}`, "localhost");
    expect((await failure(isEncrypted(url))).message).to.contain("verify-ca");
    expect(await isEncrypted(`${url}&sslmode=verify-ca`)).to.equal(true);
  });

  it("does not fall back to plain text for another host, unless sslmode is disable", async () => {
    expect((await failure(isEncrypted(remote(plain.url)))).message).to.contain("sslmode=disable");
    expect(await isEncrypted(remote(plain.url, "?sslmode=disable"))).to.equal(false);
  });

  it("cannot be turned off by an environment variable", async () => {
    try {
      for (const mode of ["disable", "no-verify"]) {
        process.env.PGSSLMODE = mode;
        expect((await failure(isEncrypted(remote(secure.url)))).message).to.contain("sslrootcert");
      }
    } finally {
      delete process.env.PGSSLMODE;
    }
  });

  it("presents a client certificate, and gives advice if the server misses one", async () => {
    const url = remote(await secure.createDatabase("guarded"), `?sslrootcert=${ca}`);
    expect((await failure(isEncrypted(url))).message).to.contain("sslcert");
    expect(await isEncrypted(`${url}&sslcert=${client.ca}&sslkey=${client.key}`)).to.equal(true);
  });

  it("names a certificate file that cannot be read", async () => {
    const { code, message } = await failure(isEncrypted(remote(secure.url, "?sslrootcert=/no/ca.pem")));
    expect(code).to.equal("CONFIG_INVALID");
    expect(message).to.contain("/no/ca.pem");
  });

  it("is reported by doctor, which fails for a public host without it and warns for a private one", async () => {
    const findings = await databaseFindings([
      remote(secure.url, `?sslrootcert=${ca}`),
      plain.url,
      remote(secure.url),
      "postgres://ada:hunter2@192.0.2.1/games?sslmode=disable",
      "postgres://ada:hunter2@192.0.2.1/games?sslmode=no-verify",
      "postgres://ada:hunter2@10.0.0.1/games?sslmode=disable",
    ]);
    const results = findings.map(({ ok, isWarning }) => (isWarning === true ? "warning" : ok));
    expect(results).to.deep.equal([true, true, false, false, false, "warning"]);
    expect(JSON.stringify(findings)).not.to.contain("hunter2");
  });
});
