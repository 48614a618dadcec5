import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { parse } from "yaml";
import type { RelayerError } from "../../../runtime/errors";
import { siteSchema } from "../../../services/supervisor/config/siteSchema";
import { originWarnings } from "../../../services/supervisor/config/siteOrigins";
import { servicesOf } from "../../../services/supervisor/siteServices";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const CONTRACT = `0x${"cc".repeat(20)}`;
const HOME = { ValidatorRegistry: CONTRACT, Rollup: CONTRACT, RollupVault: CONTRACT };
const sender = { keystore: "key.json" };

describe("Site configuration file", () => {
  const chainOf = (deployment: string) => ({
    name: "bsc",
    deployment,
    rpcUrls: ["https://rpc.one.net/key"],
    votes: { trustedBlock: id("block") },
  });
  const load = (change: object = {}) =>
    siteOf({ chains: [chainOf(writeDeploymentFile(97, HOME))], sequencer: { sender }, sponsor: { sender }, ...change });
  function rejected(change: object): readonly string[] {
    try {
      load(change);
    } catch (error) {
      return ((error as RelayerError).context.problems as readonly string[]).map((each) => each.split(":")[0] ?? "");
    }
    return [];
  }

  it("has an example file that lists every key and shows the defaults in comments", () => {
    const text = readFileSync("services/config.example.yaml", "utf8");
    const shown = parse(text.replaceAll(/^( *)# (\w+: )/gm, "$1$2")) as Record<string, object>;
    expect(siteSchema.parse(shown)).to.deep.equal(siteSchema.parse(parse(text)));
    // An empty section is written as `{}`, which cannot follow a key.
    const enabled = text.replaceAll(/^( *)# (?:e\.g\. )?(\w+: )/gm, "$1$2").replaceAll(/^ +\{\}$/gm, "");
    const all = parse(enabled) as Record<string, object>;
    expect(all).to.have.all.keys(Object.keys(siteSchema.shape));
    const { web, proxy, monitor, sequencer, indexer, sponsor, files, nostr, identity, push, bots } = siteSchema.shape;
    const optional = Object.entries({ web, proxy, monitor, indexer, files, nostr, identity, push, bots });
    for (const [name, section] of optional) {
      expect(all[name], name).to.have.all.keys(Object.keys(section.unwrap().shape));
    }
    expect(all.sponsor).to.have.all.keys(Object.keys(sponsor.shape));
    expect(all.sequencer).to.have.all.keys(Object.keys(sequencer.options[1].shape));
  });

  it("numbers service ports upward from web.port, and applies the postgres setting to the indexer and sponsor, not the sequencer", () => {
    const site = load({ web: { port: 8_000 }, postgres: "postgres://db/site" });
    expect([site.monitor.port, ...servicesOf(site).map(({ name, port }) => `${name} ${port}`)]).to.deep.equal([
      8_001,
      "sequencer 8002",
      "sponsor 8004",
      "indexer 8003",
      "files 8005",
      "nostr 8006",
      "identity 8008",
      "push 8011",
      "bots 8010",
      "live 8014",
      "web 8000",
    ]);
    const stores = [site.sequencer?.store, site.sponsor.relayer.store, site.indexer.store];
    expect(stores.map((store) => Object.keys(store ?? {})[0])).to.deep.equal(["sqlite", "postgres", "postgres"]);
  });

  it("keeps the sponsor in a database of its own if sponsor.postgres is set", () => {
    const site = load({ postgres: "postgres://db/site", sponsor: { sender, postgres: "postgres://db/sponsor" } });
    expect(site.sponsor.relayer.store).to.have.property("postgres").that.contains("/sponsor");
    expect(site.indexer.store).to.have.property("postgres").that.contains("/site");
  });

  it("resolves the TLS files of each service's remote signer from the file's folder", () => {
    const folder = temporaryFolder("site-");
    const remote = (byte: string) => ({
      sender: { rpc: "https://signer.example", address: `0x${byte.repeat(20)}`, tls: { caFile: "keys/ca.crt" } },
    });
    const chains = [chainOf(writeDeploymentFile(97, HOME))];
    const site = siteOf({ chains, sequencer: remote("11"), sponsor: remote("22"), keeper: remote("33") }, folder);
    for (const key of [site.sequencer?.sender, site.sponsor.relayer.sender, site.keeper?.sender]) {
      expect(key).to.deep.include({ tls: { caFile: join(folder, "keys/ca.crt") } });
    }
  });

  it("passes wagers.enabled to the site's sequencer, and rejects an invalid wagers.minimumAge", () => {
    const sites = [load(), load({ wagers: { enabled: false } })];
    expect(sites.map(({ sequencer }) => sequencer?.rollup?.sequencer?.wagers)).to.deep.equal([true, false]);
    expect(rejected({ wagers: { minimumAge: "adult" } })).to.deep.equal(["wagers.minimumAge"]);
  });

  it("passes gasMarginPercent to its own sequencer, and defaults to 50", () => {
    const sites = [undefined, 0, false].map((gasMarginPercent) => load({ sequencer: { sender, gasMarginPercent } }));
    expect(sites.map(({ sequencer }) => sequencer?.rollup?.sequencer?.gasMarginPercent)).to.deep.equal([50, 0, false]);
  });

  it("accepts only HTTPS links and email addresses for the footer", () => {
    const links = { terms: "https://example.com/terms", contact: "help@example.com" };
    expect(load({ links }).links).to.deep.equal({ ...links, contact: "mailto:help@example.com" });
    for (const key of ["terms", "contact", "source", "developerGuide"]) {
      expect(rejected({ links: { [key]: "javascript:alert(1)" } })).to.deep.equal([`links.${key}`]);
    }
  });

  it("runs no sequencer if the sequencer setting is the URL of another one", () => {
    const site = load({ sequencer: "http://10.0.0.1:7482/" });
    expect(servicesOf(site).map(({ name }) => name)).not.to.include("sequencer");
    expect([site.web.sequencer, site.sponsor.sequencer]).to.deep.equal(Array(2).fill("http://10.0.0.1:7482"));
  });

  it("accepts filesOrigin only if it is on a different registrable domain than origin [WEB-10]", () => {
    for (const [origin, filesOrigin] of [
      ["https://play.example", "https://files.play.example"],
      ["https://play.example", "https://play.example:8443"],
      ["https://play.example", "https://play.example."],
      ["https://www.play.co.uk", "https://files.play.co.uk"],
      ["http://localhost:7480", "http://localhost:7481"],
    ]) {
      expect(rejected({ origin, filesOrigin }), filesOrigin).to.deep.equal(["filesOrigin"]);
    }
    for (const [origin, filesOrigin] of [
      ["https://play.example", "https://play-files.example"],
      ["https://play.co.uk", "https://files.co.uk"],
      ["http://localhost:7480", "http://127.0.0.1:7480"],
    ]) {
      expect(load({ origin, filesOrigin }).web).to.include({ origin, filesOrigin });
    }
    expect(rejected({ filesOrigin: "https://play-files.example" })).to.deep.equal(["origin"]);
  });

  it("warns but still loads if filesOrigin is not set, and passes the origin setting to the identity service", () => {
    const origin = "https://play.example";
    expect(originWarnings(load({ origin }))).to.have.lengthOf(1);
    expect(originWarnings(load({ origin, filesOrigin: "https://play-files.example" }))).to.deep.equal([]);
    expect(load({ origin }).identity).to.include({ origin });
    expect(rejected({ identity: { google: { clientId: "a", secretFile: "b" } } })).to.deep.equal(["origin"]);
  });

  it("rejects invalid or inconsistent settings, and reports the key of each", () => {
    const home = chainOf(writeDeploymentFile(97, HOME));
    expect(rejected({ chains: [chainOf(writeDeploymentFile(97))] })).to.deep.equal(["chains.0.deployment"]);
    expect(rejected({ chains: [home, home] })).to.deep.equal(["chains"]);
    expect(rejected({ stake: 0.01 })).to.deep.equal(["sponsor.gift"]);
    expect(rejected({ sponsor: { sender, dailyGifts: 0.005 } })).to.deep.equal(["sponsor.dailyGifts"]);
    expect(rejected({ stake: 1e-10, signer: sender })).to.deep.equal(["stake", "signer"]);
    expect(rejected({ sponsor: { sender: { privateKey: id("key") } } })).to.deep.equal(["sender.privateKey"]);
  });
});
