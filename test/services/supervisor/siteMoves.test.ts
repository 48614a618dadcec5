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

describe("The plan for moving a site to PostgreSQL", () => {
  let onFiles: SiteConfig;
  let onPostgres: SiteConfig;
  let paths: readonly string[];

  before(() => {
    const folder = temporaryFolder("site-");
    onFiles = configured(folder);
    onPostgres = configured(folder, "postgres://site@db/site", "postgres://sequencer@db/log");
    paths = planSiteMove(onPostgres).map(({ path }) => path);
  });

  it("covers every file that a database replaces", () => {
    const local = (site: SiteConfig) =>
      siteData(site).flatMap((item) => ("path" in item && item.copy ? [item.path] : []));
    const replaced = local(onFiles).filter((path) => !local(onPostgres).includes(path));
    expect(replaced.filter((path) => !path.startsWith(logOf(onFiles)))).to.have.members(paths.slice(0, -1));
  });

  it("moves every SQLite database that is not declared local", () => {
    const databases = siteData(onFiles).flatMap((item) => ("path" in item && /^(.*)-wal$/.exec(item.path)?.[1]) || []);
    const left = databases.filter((path) => !paths.includes(path));
    expect(left.map((path) => relative(onFiles.directory, path))).to.have.members(LOCAL);
  });
});
