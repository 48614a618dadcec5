import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Client } from "pg";
import { SQLITE_FILES } from "../../../../services/supervisor/siteConfig";
import { usePostgres } from "../../../../tools/fixture/configFiles";
import { ARCHIVED, DATABASES, FIRST_RELAYER } from "../../../../tools/fixture/fixtureFormat";
import { configOf } from "../../../../tools/fixture/programs";
import { releasedFixtures } from "../../../support/released/fixtures";
import { itContinues } from "../../../support/released/pendingWork";
import { ReleasedNetwork } from "../../../support/released/releasedNetwork";
import { expectSchemaOfNew } from "../../../support/released/schemas";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";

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

for (const fixture of releasedFixtures()) {
  describe(`A network of ${fixture.version} on PostgreSQL, upgraded in place`, () => {
    const network = new ReleasedNetwork(fixture);
    const urls = { site: "", sequencer: "", relayer: "" };
    let server: LocalPostgres;

    async function loadDumps(directory: string): Promise<void> {
      for (const name of DATABASES) {
        urls[name] = await server.createDatabase(name);
        await load(urls[name], join(directory, ARCHIVED.dumpOf(name)));
      }
      usePostgres(configOf(directory, "site"), configOf(directory, FIRST_RELAYER), urls);
      deleteReplacedFiles(directory);
    }

    before(async () => {
      server = await startPostgres();
      await network.start({ relayers: [FIRST_RELAYER, "operator-2", "operator-3"], prepare: loadDumps });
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
}
