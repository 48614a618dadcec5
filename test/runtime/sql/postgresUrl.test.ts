import { resolve } from "node:path";
import { inspect } from "node:util";
import { expect } from "chai";
import { postgresUrl } from "../../../relayer/app/loadConfig";
import { clientConfigOf } from "../../../runtime/sql/postgresConnections";
import { databaseIdOf, parsePostgresUrl } from "../../../runtime/sql/postgresUrl";
import { failure } from "../../support/expectError";

const rejectionOf = (url: string) => failure((async () => postgresUrl("store.postgres", url))());

describe("PostgreSQL URLs", () => {
  const REJECTED = [
    ["a password starts with a slash", "postgres://relayer:/hunter2+cQ==@db.internal/relayer", "%2F"],
    ["a password contains a slash", "postgres://relayer:hunter2/YmFy@db.internal/relayer", "%2F"],
    ["a password has digits before a question mark", "postgres://relayer:123?hunter2@db/relayer", "%3F"],
    ["a password contains a number sign", "postgres://relayer:12#hunter2@db/relayer", "%23"],
    ["a password contains an at sign", "postgres://relayer:a@hunter2@db/relayer", "%40"],
    ["a password contains a bare percent sign", "postgres://relayer:hunter2%zz@db/relayer", "%25"],
    ["a password contains a space", "postgres://relayer:a hunter2@db/relayer", "%20"],
    ["a password in the query contains an ampersand", "postgres://relayer@db/relayer?password=a&hunter2=b", "%26"],
    ["a password in the query contains a plus sign", "postgres://relayer@db/relayer?password=hunter2+a", "%2B"],
    ["it has two passwords", "postgres://relayer:a@db/relayer?password=hunter2", "password twice"],
    ["the query overrides a loopback host", "postgres://a:hunter2@localhost/relayer?host=db.example", "host twice"],
    ["the query overrides the host's address", "postgres://a:hunter2@localhost/a?hostaddr=192.0.2.1", "hostaddr"],
    ["it has two TLS modes", "postgres://a:hunter2@db/a?sslmode=verify-full&sslmode=disable", "sslmode twice"],
    ["another parameter turns TLS off", "postgres://a:hunter2@db/a?ssl=0", "parameter ssl"],
    ["the TLS mode is misspelled", "postgres://a:hunter2@db/a?sslmode=verify_full", "verify-full"],
    ["verify-ca has no authority", "postgres://a:hunter2@db/a?sslmode=verify-ca", "sslrootcert"],
    ["it lists several hosts", "postgres://a:hunter2@one:5432,two:5432/a", "one address"],
    ["it leaves the host to PGHOST", "postgres://a:hunter2@/a", "no host"],
    ["an ampersand starts the parameters", "postgres://a@db/a&password=hunter2", "Start the parameters with ?"],
    ["a semicolon follows the host", "postgres://a@db;password=hunter2", "Start the parameters with ?"],
    ["semicolons separate the parameters", "postgres://db/a?user=a;password=hunter2", "separate them with &"],
    ["a second question mark follows a file", "postgres://a@db/a?sslrootcert=ca?password=hunter2", "with &"],
    ["the colon before the password is encoded", "postgres://a%3Ahunter2@db/a", "plain colon"],
    ["it requires channel binding", "postgres://a@db/a?password=hunter2&channel_binding=require", "certificate"],
    ["it is for a pooler in transaction mode", "postgres://a:hunter2@db:6543/a?pgbouncer=true", "session mode"],
    ["another parameter turns TLS on", "postgres://a:hunter2@db/a?ssl=true", "sslmode=verify-full"],
    ["a socket follows a placeholder host", "postgres://a:hunter2@localhost/a?host=/cloudsql/p:r:i", "Keep only"],
    ["it is a list of keywords", "host=db password=hunter2", "Expected a URL"],
  ] as const;
  for (const [condition, url, advice] of REJECTED) {
    it(`are rejected with advice and without the password if ${condition}`, async () => {
      const error = await rejectionOf(url);
      expect(error.code).to.equal("CONFIG_INVALID");
      expect(error.message).to.contain("store.postgres").and.to.contain(advice);
      expect(inspect(error, { depth: 9 })).not.to.contain("hunter2");
    });
  }

  it("give the driver an encoded password unchanged, and have a name without any secret", () => {
    const password = "/a@b#c?d%41,'+ &";
    const url = `postgres://ada:${encodeURIComponent(password)}@[::1]:6432/o'games?sslpassword=hunter2`;
    expect(clientConfigOf(url, "test")).to.include({ host: "::1", port: 6_432, password, database: "o'games" });
    expect(parsePostgresUrl(url).name).to.equal("postgres://ada@[::1]:6432/o%27games");
  });

  it("use verified TLS for every host but this machine, unless sslmode turns it off", () => {
    const modeOf = (rest: string) => parsePostgresUrl(`postgres://${rest}`).sslMode;
    const remote = ["db/a", "10.0.0.1/a", "127.0.0.1.example/a", "localhost.example/a", "/a?host=db", "[fd00::1]/a"];
    const asked = ["localhost/a?sslmode=require", "localhost/a?sslrootcert=ca.pem", "db/a?sslmode=prefer"];
    const plain = ["localhost/a", "127.0.0.2/a", "[::1]/a", "%2Frun/a", "/a?host=/run", "db/a?sslmode=disable"];
    for (const rest of [...remote, ...asked]) expect(modeOf(rest), rest).to.equal("verify-full");
    for (const rest of plain) expect(modeOf(rest), rest).to.equal("disable");
  });

  it("are accepted in the forms that hosting providers give out", () => {
    const FORMS = [
      ["a:b@x.c1.eu-west-1.rds.amazonaws.com:5432/a?sslrootcert=global-bundle.pem", { sslMode: "verify-full" }],
      ["postgres.ref:b@aws-0-eu-west-1.pooler.supabase.com:5432/postgres", { user: "postgres.ref" }],
      ["a:b@ep-x.aws.neon.tech/a?sslmode=require&options=endpoint%3Dep-x", { options: "endpoint=ep-x" }],
      ["a%40x:b=@x.postgres.database.azure.com/a?sslmode=require", { user: "a@x", password: "b=" }],
      ["a:b@/a?host=/cloudsql/project:region:x", { host: "/cloudsql/project:region:x", sslMode: "disable" }],
    ] as const;
    for (const [rest, parts] of FORMS) expect(parsePostgresUrl(`postgresql://${rest}`), rest).to.include(parts);
  });

  it("have their files resolved against the configuration's folder, even if the password looks like a parameter", () => {
    const url = postgresUrl("postgres", "postgres://a:b&sslrootcert=c@db/a?sslrootcert=keys/ca.pem", "/my & site");
    expect(parsePostgresUrl(url)).to.deep.include({
      password: "b&sslrootcert=c",
      files: { sslrootcert: resolve("/my & site/keys/ca.pem") },
    });
  });

  it("identify the same database regardless of the user, the options and a default port", () => {
    expect(databaseIdOf("postgres://a@db/site")).to.equal(databaseIdOf("postgres://b@db:5432/site?sslmode=disable"));
    expect(databaseIdOf("postgres:///site?host=one")).not.to.equal(databaseIdOf("postgres:///site?host=two"));
  });
});
