import { relative } from "node:path";
import { expect } from "chai";
import { QUEUE_FILE } from "../../../services/indexer/indexerConfig";
import { REPLICA_FILES } from "../../../relayer/layer2/replica/replicaDatabase";
import { SITE_FILES, SQLITE_FILES, type SiteConfig } from "../../../services/supervisor/siteConfig";
import { siteData } from "../../../services/supervisor/siteData";
import { planSiteMove } from "../../../services/supervisor/siteMoves";
import { configured, logOf } from "../../support/scenes/movableSite";
import { temporaryFolder } from "../../support/temporaryFolder";

/** The SQLite databases that stay on their machine. Every other one has to be moved. */
const LOCAL = [SITE_FILES.launch, SQLITE_FILES.keeper, `indexer/${REPLICA_FILES.state}`, `indexer/${QUEUE_FILE}`];

describe("planSiteMove (migration to PostgreSQL)", () => {
  let onFiles: SiteConfig;
  let onPostgres: SiteConfig;
  let paths: readonly string[];

  before(() => {
    const folder = temporaryFolder("site-");
    onFiles = configured(folder);
    onPostgres = configured(folder, "postgres://site@db/site", "postgres://sequencer@db/log");
    paths = planSiteMove(onPostgres).map(({ path }) => path);
  });

  it("includes every local file that PostgreSQL replaces", () => {
    const local = (site: SiteConfig) =>
      siteData(site).flatMap((item) => ("path" in item && item.copy ? [item.path] : []));
    const replaced = local(onFiles).filter((path) => !local(onPostgres).includes(path));
    expect(replaced.filter((path) => !path.startsWith(logOf(onFiles)))).to.have.members(paths.slice(0, -1));
  });

  it("includes every SQLite database except those that must stay on their machine", () => {
    const databases = siteData(onFiles).flatMap((item) => ("path" in item && /^(.*)-wal$/.exec(item.path)?.[1]) || []);
    const left = databases.filter((path) => !paths.includes(path));
    expect(left.map((path) => relative(onFiles.directory, path))).to.have.members(LOCAL);
  });
});
