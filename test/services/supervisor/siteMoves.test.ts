import { relative } from "node:path";
import { expect } from "chai";
import { QUEUE_FILE } from "../../../services/indexer/indexerConfig";
import { REPLICA_FILES } from "../../../relayer/layer2/replica/replicaDatabase";
import { SITE_FILES, SQLITE_FILES, type SiteConfig } from "../../../services/supervisor/siteConfig";
import { siteData } from "../../../services/supervisor/storage/siteData";
import { planSiteMove } from "../../../services/supervisor/storage/siteMoves";
import { configured, logOf } from "../../support/scenes/movableSite";
import { temporaryFolder } from "../../support/temporaryFolder";

/** The SQLite databases that stay on their machine. Every other one has to be moved. */
const LOCAL = [SITE_FILES.launch, SQLITE_FILES.keeper, `indexer/${REPLICA_FILES.state}`, `indexer/${QUEUE_FILE}`];

describe("planSiteMove (migration to PostgreSQL)", () => {
  let onFiles: SiteConfig;
  let onPostgres: SiteConfig;
  let paths: readonly string[];

  before(async () => {
    const folder = temporaryFolder("site-");
    onFiles = configured(folder);
    onPostgres = configured(folder, "postgres://site@db/site", "postgres://sequencer@db/log");
    paths = (await planSiteMove(onPostgres)).map(({ path }) => path);
  });

  it("includes every local file that PostgreSQL replaces", async () => {
    const local = async (site: SiteConfig) =>
      (await siteData(site)).flatMap((item) => ("path" in item && item.copy ? [item.path] : []));
    const kept = await local(onPostgres);
    const replaced = (await local(onFiles)).filter((path) => !kept.includes(path));
    expect(replaced.filter((path) => !path.startsWith(logOf(onFiles)))).to.have.members(paths.slice(0, -1));
  });

  it("includes every SQLite database except those that must stay on their machine", async () => {
    const databases = (await siteData(onFiles)).flatMap(
      (item) => ("path" in item && /^(.*)-wal$/.exec(item.path)?.[1]) || [],
    );
    const left = databases.filter((path) => !paths.includes(path));
    expect(left.map((path) => relative(onFiles.directory, path))).to.have.members(LOCAL);
  });
});
