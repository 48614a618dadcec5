import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import { addKeeper, keeperWarnings } from "../../../services/supervisor/addKeeper";
import { requireServable } from "../../../services/supervisor/requireServable";
import { loadSiteConfig } from "../../../services/supervisor/siteConfig";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { failure } from "../../support/expectError";
import { siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const CONTRACT = `0x${"cc".repeat(20)}`;
const origin = "https://play.example";
const keyOf = (name: string) => ({ rpc: "http://127.0.0.1:1", address: new Wallet(id(name)).address });

function fileOn(chainId: number): object {
  const contracts = { ValidatorRegistry: CONTRACT, Rollup: CONTRACT, RollupVault: CONTRACT };
  const deployment = writeDeploymentFile(chainId, contracts);
  return {
    chains: [{ name: "bsc", deployment, rpcUrls: ["http://127.0.0.1:1"], votes: { trustedBlock: id("block") } }],
    sequencer: { sender: keyOf("sequencer") },
    sponsor: { sender: keyOf("sponsor") },
  };
}

describe("Site setup: the origin", () => {
  it("refuses to start on a live chain without one, but loads the file for a backup", async () => {
    for (const chainId of [56, 97]) {
      const error = await failure(requireServable(siteOf(fileOn(chainId)), new AbortController().signal));
      expect(error.code).to.equal("CONFIG_INVALID");
      expect(error.context.problems).to.match(/^origin:/);
    }
  });

  it("names the Nostr relay, the login issuer and the push contact, unless nostr.names is set", () => {
    const { nostr, identity, push } = siteOf({ ...fileOn(97), origin: `${origin}:8443` });
    expect(nostr.names).to.deep.equal(["play.example"]);
    expect([identity.origin, push.origin]).to.deep.equal([`${origin}:8443`, `${origin}:8443`]);
    const names = ["chat.example"];
    expect(siteOf({ ...fileOn(97), origin, nostr: { names } }).nostr.names).to.deep.equal(names);
  });
});

describe("Site setup: adding a keeper", () => {
  // These tests use one key, because encrypting it takes time.
  let folder: string;
  before(() => {
    folder = temporaryFolder("site-");
  });

  it("is named by doctor, creates the key, keeps the file's comments, and changes nothing when it is repeated", async () => {
    const before = siteOf({ ...fileOn(97), origin }, folder);
    const { path } = before;
    writeFileSync(path, `# A note.\n${readFileSync(path, "utf8")}`);
    expect(keeperWarnings(before).join()).to.contain("add-keeper");
    await addKeeper(before);
    const after = loadSiteConfig(path);
    const keystore = join(folder, "keys/keeper.json");
    expect(after.keeper?.sender).to.include({ keystore });
    expect([existsSync(keystore), keeperWarnings(after)]).to.deep.equal([true, []]);
    const text = readFileSync(path, "utf8");
    await addKeeper(after);
    expect(readFileSync(path, "utf8")).to.equal(text).and.to.contain("# A note.");
  });

  it("refuses a key that serves another network", async () => {
    await addKeeper(siteOf({ ...fileOn(97), origin }, folder));
    const error = await failure(addKeeper(siteOf({ ...fileOn(56), origin }, folder)));
    expect(error.code).to.equal("CONFIG_INVALID");
  });

  it("gives the keeper to the first web machine of several", async () => {
    const machines = [
      { address: "10.0.0.1", roles: ["proxy", "sequencer"] },
      { address: "10.0.0.2", roles: ["web"] },
    ];
    const site = siteOf({ ...fileOn(97), origin, machines }, folder, { SITE_MACHINE: "10.0.0.1" });
    await addKeeper(site);
    const loaded = machines.map(({ address }) => loadSiteConfig(site.path, { SITE_MACHINE: address }));
    expect(loaded.map(({ keeper }) => keeper !== undefined)).to.deep.equal([false, true]);
    expect(loaded.flatMap(keeperWarnings)).to.deep.equal([]);
  });
});
