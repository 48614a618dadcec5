import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Client } from "pg";
import { S3Store, type S3Settings } from "../../../../services/files/store/s3Store";
import { SQLITE_FILES } from "../../../../services/supervisor/siteConfig";
import { changeSettings, usePostgres } from "../../../../tools/fixture/configFiles";
import { ARCHIVED, DATABASES, FIRST_RELAYER, type Database } from "../../../../tools/fixture/fixtureFormat";
import { PROGRAMS, configOf, runProgram } from "../../../../tools/fixture/programs";
import { filesIn } from "../../../support/backups";
import { errorOf } from "../../../support/expectError";
import { sql } from "../../../support/layer2/logSessions";
import { releasedFixtures } from "../../../support/released/fixtures";
import { itContinues } from "../../../support/released/pendingWork";
import { ReleasedNetwork } from "../../../support/released/releasedNetwork";
import { expectSchemaOfNew } from "../../../support/released/schemas";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";
import { s3ConfigIn, startStandIn, type StandIn } from "../../../support/store/s3";

const RELAYERS = [FIRST_RELAYER, "operator-2", "operator-3"];

type Urls = Readonly<Record<Database, string>>;

const createDatabases = async (server: LocalPostgres): Promise<Urls> => ({
  site: await server.createDatabase("site"),
  sequencer: await server.createDatabase("sequencer"),
  relayer: await server.createDatabase("relayer"),
});

async function load(url: string, dump: string): Promise<void> {
  const client = new Client(url);
  await client.connect();
  await client.query(readFileSync(dump, "utf8")).finally(() => client.end());
}

/** Deletes the files that PostgreSQL replaces, so that nothing can be read from them instead. */
function deleteReplacedFiles(directory: string): void {
  const replaced = Object.values(SQLITE_FILES).filter((name) => name !== SQLITE_FILES.keeper);
  for (const name of [...replaced, "sequencer/log"]) {
    rmSync(join(directory, "site/data/site", name), { recursive: true });
  }
  rmSync(join(directory, FIRST_RELAYER, "relayer.sqlite"));
}

async function loadDumps(directory: string, urls: Urls): Promise<void> {
  for (const name of DATABASES) await load(urls[name], join(directory, ARCHIVED.dumpOf(name)));
  usePostgres(configOf(directory, "site"), configOf(directory, FIRST_RELAYER), urls);
  deleteReplacedFiles(directory);
}

/** Moves the site's files into a bucket, and returns their paths. */
async function moveFiles(directory: string, settings: S3Settings): Promise<readonly string[]> {
  const folder = join(directory, "site/data/site/files");
  const paths = Object.keys(filesIn(folder));
  for (const path of paths) await new S3Store(settings).put(path, readFileSync(join(folder, path)));
  rmSync(folder, { recursive: true });
  changeSettings(configOf(directory, "site"), { "files.s3": s3ConfigIn(join(directory, "site"), settings) });
  return paths;
}

const backupArguments = (directory: string, name: string): readonly string[] => [
  join(directory, `${name}.backup`),
  "--password-file",
  join(directory, ARCHIVED.backupPassword),
];

for (const fixture of releasedFixtures()) {
  describe(`A network of ${fixture.version} on PostgreSQL, upgraded in place`, () => {
    const network = new ReleasedNetwork(fixture);
    let urls: Urls;
    let server: LocalPostgres;

    before(async () => {
      server = await startPostgres();
      urls = await createDatabases(server);
      await network.start({ relayers: RELAYERS, prepare: (directory) => loadDumps(directory, urls) });
    });
    after(async () => {
      await network.stop();
      await server.stop();
    });

    itContinues(network);

    it("has the same schemas as new databases", async () => {
      for (const name of DATABASES) {
        await expectSchemaOfNew({ postgres: urls[name] }, { postgres: await server.createDatabase(`new_${name}`) });
      }
    });
  });

  describe(`A network of ${fixture.version} on PostgreSQL and S3, restored after the loss of all three`, () => {
    const network = new ReleasedNetwork(fixture);
    // A real store would reject the signatures of programs that run at the fixture's time.
    let s3: StandIn;
    let server: LocalPostgres;

    async function loseAndRestore(directory: string): Promise<void> {
      await loadDumps(directory, await createDatabases(server));
      const paths = await moveFiles(directory, s3.settings);
      for (const name of PROGRAMS) await runProgram(directory, name, ["backup", ...backupArguments(directory, name)]);

      for (const name of PROGRAMS) rmSync(join(directory, name), { recursive: true });
      for (const name of DATABASES) await sql(server.url, `drop database ${name}`);
      for (const path of paths) await new S3Store(s3.settings).delete(path);

      await createDatabases(server);
      for (const name of PROGRAMS) await runProgram(directory, name, ["restore", ...backupArguments(directory, name)]);
      changeSettings(configOf(directory, "site"), { "sequencer.takeOver": true });
    }

    before(async () => {
      server = await startPostgres();
      s3 = await startStandIn();
      await network.start({ relayers: RELAYERS, addedServer: s3.settings.url, prepare: loseAndRestore });
    });
    after(async () => {
      await network.stop();
      await s3.stop();
      await server.stop();
    });

    itContinues(network);

    it("backs up the running programs, and fails to once the command lacks their databases", async () => {
      const { directory } = network;
      for (const name of PROGRAMS) {
        const backUp = (file: string) => runProgram(directory, name, ["backup", ...backupArguments(directory, file)]);
        await backUp(`${name}-running`);
        changeSettings(configOf(directory, name), { postgres: undefined, store: undefined });
        const { message } = await errorOf(backUp(`${name}-unseen`), Error);
        expect(message).to.contain("BACKUP_FAILED").and.to.contain(new URL(server.url).host);
      }
    });
  });
}
