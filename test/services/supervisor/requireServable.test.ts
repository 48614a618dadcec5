import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { freePort } from "../../../devnet/nodes/nodes";
import { replicaSchema } from "../../../relayer/layer2/replica/replicaSchema";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import { schemaVersion, type StoreSchema } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { BOTS_SCHEMA } from "../../../services/bots/botTables";
import { IDENTITY_SCHEMA } from "../../../services/identity/records";
import { APPS } from "../../../services/indexer/apps/apps";
import { indexerSchemas } from "../../../services/indexer/indexerSchema";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { BARRED_SAFES_SCHEMA } from "../../../services/keeper/apps/people/barredSafes";
import { NOSTR_SCHEMA } from "../../../services/nostr/storage/eventTables";
import { PUSH_SCHEMA } from "../../../services/push/pushStore";
import { SPONSOR_SCHEMA } from "../../../services/sponsor/sponsorTables";
import { launchFindings } from "../../../services/supervisor/doctor/launchFindings";
import { prepareSite } from "../../../services/supervisor/prepareSite";
import { requireServable } from "../../../services/supervisor/requireServable";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { RUNS_SCHEMA } from "../../../services/web/daily/runStore";
import { INVITATIONS_SCHEMA } from "../../../services/web/invitations/invitationStore";
import { filesIn } from "../../support/backups";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { codeOf, failure } from "../../support/expectError";
import { useCodeOf2 } from "../../support/otherReleases";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { storeAtVersion } from "../../support/store/versions";
import { deployed, type TasksFixture } from "../../tasks/support";

const { signal } = new AbortController();
const fileIn = (...parts: string[]): StoreLocation => ({ sqlite: join(...parts) });

/** Returns each schema of a site, with the database that holds it. */
function storesOf(site: SiteConfig): readonly (readonly [StoreLocation | undefined, StoreSchema])[] {
  const { sequencer, sponsor, keeper, indexer } = site;
  const replicas = [sequencer?.rollup?.directory, sponsor.relayer.rollup?.directory, indexer.directory];
  return [
    [fileIn(site.directory, "launch.sqlite"), STORE_SCHEMA],
    [sequencer?.store, STORE_SCHEMA],
    [sponsor.relayer.store, STORE_SCHEMA],
    [sponsor.relayer.store, SPONSOR_SCHEMA],
    [fileIn(`${keeper?.sqlite}`), STORE_SCHEMA],
    [fileIn(`${keeper?.sqlite}`), BARRED_SAFES_SCHEMA],
    [fileIn(indexer.directory, "queue.sqlite"), STORE_SCHEMA],
    ...replicas.map((directory) => [fileIn(`${directory}`, "state.sqlite"), replicaSchema("")] as const),
    ...indexerSchemas("sqlite", APPS).map((schema) => [indexer.store, schema] as const),
    [site.nostr.store, NOSTR_SCHEMA],
    [site.identity.store, IDENTITY_SCHEMA],
    [site.push.store, PUSH_SCHEMA],
    [site.bots.store, BOTS_SCHEMA],
    [site.web.store, INVITATIONS_SCHEMA],
    [site.web.store, RUNS_SCHEMA],
  ];
}

describe("requireServable: a site that meets the contracts or stores of another release", () => {
  let fixture: TasksFixture;
  let endpoint: InProcessEndpoint;
  let isDown: boolean;

  beforeEach(async () => {
    fixture = await deployed();
    isDown = true;
    endpoint = await startInProcessEndpoint((_, result) => (isDown ? Promise.reject(new Error("down")) : result));
  });
  afterEach(() => endpoint.stop());

  function newSite(more: object = {}): SiteConfig {
    const senders = ["sequencer", "sponsor", "keeper"].map((name) => [name, { sender: { privateKey: id(name) } }]);
    return siteOf({ chains: [hardhatChain(fixture.file, endpoint.url)], ...Object.fromEntries(senders), ...more });
  }

  it("accepts a site with current stores, and one with none, while its chain is unreachable", async () => {
    const site = newSite();
    const folder = dirname(site.path);
    const empty = filesIn(folder);
    await requireServable(site, signal);
    expect(filesIn(folder)).to.deep.equal(empty);
    for (const [store, schema] of storesOf(site)) {
      await storeAtVersion(store as StoreLocation, schema, schema.migrations.length);
    }
    await requireServable(site, signal);
  });

  it("throws DATA_TOO_NEW if any one store is newer, and changes no file", async () => {
    for (const index of storesOf(newSite()).keys()) {
      const site = newSite();
      const [store, schema] = storesOf(site)[index] as readonly [StoreLocation, StoreSchema];
      await storeAtVersion(store, schema, schema.migrations.length + 1);
      const before = filesIn(site.directory);
      expect(await codeOf(requireServable(site, signal)), JSON.stringify(store)).to.equal("DATA_TOO_NEW");
      expect(filesIn(site.directory)).to.deep.equal(before);
    }
  });

  it("throws DATA_TOO_NEW if the file server's catalog is newer", async () => {
    const site = newSite();
    mkdirSync(join(site.files.directory, "state"), { recursive: true });
    writeFileSync(join(site.files.directory, "state/catalog"), '{"version":2}');
    expect(await codeOf(requireServable(site, signal))).to.equal("DATA_TOO_NEW");
  });

  it("leaves a database of other contracts to the indexer, which refuses it before any migration", async () => {
    const site = newSite();
    const [core] = indexerSchemas("sqlite", []) as [StoreSchema];
    await storeAtVersion(site.indexer.store, core, 1, ["insert into indexer_identity values ('other')"]);
    await requireServable(site, signal);
    expect(await codeOf(IndexerStore.open(site.indexer.store, "own", () => undefined, APPS))).to.equal(
      "STORE_INCOMPATIBLE",
    );
    const engine = openEngine(site.indexer.store, () => undefined);
    expect(await schemaVersion(engine, core).finally(() => engine.close())).to.equal(1);
  });

  it("leaves a damaged store and an unreachable database server to the service that uses them", async () => {
    const site = newSite({ postgres: `postgres://127.0.0.1:${await freePort()}/site` });
    const replica = join(site.indexer.directory, "state.sqlite");
    mkdirSync(site.indexer.directory, { recursive: true });
    writeFileSync(replica, "damaged");
    await requireServable(site, signal);
    expect(readFileSync(replica, "utf8")).to.equal("damaged");
  });

  it("lets doctor go on to its other checks if facts.json has the form of 2.0.0", async () => {
    const site = newSite();
    mkdirSync(site.directory, { recursive: true });
    writeFileSync(join(site.directory, "facts.json"), JSON.stringify({ rollup: site.rollup.address }));
    const findings = await launchFindings(site, signal);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([false]);
    expect(findings[0]?.detail).to.contain("2.0.0");
  });

  it("ends a start on the contracts of 2.0.0 before it creates a file", async () => {
    isDown = false;
    await useCodeOf2("NodeStaking", fixture.deployment.deploymentFile);
    const site = newSite();
    const before = filesIn(dirname(site.path));
    const error = await failure(prepareSite(site, true, () => undefined));
    expect(error.code).to.equal("CONTRACTS_INCOMPATIBLE");
    expect(error.context).to.include({ name: "NodeStaking", release: "2.0.0" });
    expect(filesIn(dirname(site.path))).to.deep.equal(before);
  });
});
