import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import { freePort } from "../../../devnet/nodes/nodes";
import type { RelayerError } from "../../../runtime/errors";
import { createLog } from "../../../runtime/log/log";
import { machineReport, withMachineReport } from "../../../services/supervisor/machineReport";
import { peerFindings } from "../../../services/supervisor/doctor/peerFindings";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { servicesOf } from "../../../services/supervisor/siteServices";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const CONTRACT = `0x${"cc".repeat(20)}`;
const keyOf = (name: string) => ({ rpc: "https://signer.example", address: new Wallet(id(name)).address });
const BOTH = ["web", "sequencer"];
const MACHINES = [
  { address: "10.0.0.1", roles: ["proxy", ...BOTH], keeper: { sender: keyOf("first keeper") } },
  { address: "10.0.0.2", roles: BOTH, keeper: { sender: keyOf("second keeper") } },
  { address: "10.0.0.3", roles: ["web"] },
  { address: "10.0.0.4", roles: ["sequencer"] },
];
const DATABASES = { DATABASE_URL: "postgres://db/site", SEQUENCER_DATABASE_URL: "postgres://db/sequencer" };

describe("Site configuration: multiple machines", () => {
  const deployment = writeDeploymentFile(97, { ValidatorRegistry: CONTRACT, Rollup: CONTRACT, RollupVault: CONTRACT });
  const file = {
    origin: "https://play.example",
    machines: MACHINES,
    chains: [{ name: "bsc", deployment, rpcUrls: ["https://rpc.one.net/key"], votes: { trustedBlock: id("block") } }],
    sequencer: { sender: keyOf("sequencer") },
    sponsor: { sender: keyOf("sponsor") },
  };
  const load = (SITE_MACHINE: string, change: object = {}, env: object = {}, folder?: string): SiteConfig =>
    siteOf({ ...file, ...change }, folder, { ...DATABASES, SITE_MACHINE, ...env });

  function rejected(change: object, env: object = {}): readonly string[] {
    try {
      load("10.0.0.1", change, env);
    } catch (error) {
      return ((error as RelayerError).context.problems as readonly string[]).map((each) => each.split(":")[0] ?? "");
    }
    return [];
  }

  it("derives each machine's services and keys from its roles in one shared configuration file", () => {
    const sites = MACHINES.map(({ address }) => load(address));
    const has = (service: string) => sites.map((site) => servicesOf(site).some(({ name }) => name === service));
    expect(has("sequencer")).to.deep.equal([true, true, false, true]);
    expect(has("web")).to.deep.equal([true, true, true, false]);
    expect(has("keeper")).to.deep.equal([true, true, false, false]);
    expect(sites.map(({ indexer }) => indexer.follow)).to.deep.equal([true, true, false, false]);
    expect(sites.map(({ layout }) => layout.launches)).to.deep.equal([true, false, false, false]);
    expect(sites[1]?.keeper?.sender).to.deep.include(keyOf("second keeper"));
  });

  it("exposes only the web server, the sequencer and the referee to the other machines, and trusts those machines as proxies", () => {
    const site = load("10.0.0.2");
    const exposed = servicesOf(site).filter(({ host }) => host !== "127.0.0.1");
    expect(exposed.map(({ name, host }) => `${name} ${host}`)).to.have.members([
      "web 10.0.0.2",
      "sequencer 10.0.0.2",
      "live 10.0.0.2",
    ]);
    for (const proxies of [site.web.proxies, site.sequencer?.api.proxies]) {
      expect(proxies).to.include.members(MACHINES.map(({ address }) => address));
    }
    expect(site.sequencer?.store).to.deep.equal({ postgres: DATABASES.SEQUENCER_DATABASE_URL });
  });

  it("gives each lobby the referee on its own machine, which is numbered as the proxy numbers it", () => {
    const sites = ["10.0.0.1", "10.0.0.2"].map((machine) => load(machine));
    expect(sites.map(({ web, live }) => [web.live, live.machine])).to.deep.equal([
      ["http://10.0.0.1:7494", 1],
      ["http://10.0.0.2:7494", 2],
    ]);
  });

  it("points every service at the leading sequencer through the local proxy, or through sequencer.url if it is set", () => {
    const urlsOf = ({ web, sponsor, nostr }: SiteConfig) => [
      ...new Set([web, sponsor, nostr].map((of) => of.sequencer)),
    ];
    for (const machine of ["10.0.0.2", "10.0.0.3"]) {
      expect(urlsOf(load(machine))).to.deep.equal(["http://127.0.0.1:7492"]);
      expect(load(machine).web.ownsSequencer).to.equal(true);
    }
    const sequencer = { ...file.sequencer, url: "http://leader.internal/" };
    expect(urlsOf(load("10.0.0.2", { sequencer }))).to.deep.equal(["http://leader.internal"]);
    expect(urlsOf(load("10.0.0.3", { machines: [MACHINES[0], MACHINES[2]] }))).to.deep.equal(["http://10.0.0.1:7482"]);
  });

  it("splits a service's RPC rate limit among the web machines if it runs on all of them at once, and not otherwise", () => {
    const chains = [{ ...file.chains[0], visitorRpcUrl: "https://rpc.two.net" }];
    const { web, indexer, sponsor, nostr, keeper } = load("10.0.0.1", { chains, web: { totalCallsPerSecond: 300 } });
    const totals = [web, indexer.chains[0]?.visitorRpc, sponsor.visitorRpc, nostr.visitorRpc, keeper?.visitorRpc];
    expect(totals.map((each) => each?.totalCallsPerSecond)).to.deep.equal([100, 100, 100, 300, 300]);
  });

  it("identifies the local machine by its network interfaces, and rejects a SITE_MACHINE that is not listed", () => {
    const machines = [
      { ...MACHINES[0], address: "10.255.255.254" },
      { ...MACHINES[1], address: "127.0.0.1" },
    ];
    expect(load("", { machines }).layout.machine?.address).to.equal("127.0.0.1");
    expect(rejected({}, { SITE_MACHINE: "10.0.0.9" })).to.deep.equal(["machines"]);
  });

  it("rejects settings that cannot work across machines, and reports the key of each", () => {
    const [first, second, third] = MACHINES;
    expect(rejected({}, { DATABASE_URL: "" })).to.deep.equal(["postgres"]);
    expect(rejected({}, { SEQUENCER_DATABASE_URL: "" })).to.deep.equal(["sequencer.postgres"]);
    expect(rejected({}, { SEQUENCER_DATABASE_URL: "", SITE_MACHINE: "10.0.0.3" })).to.deep.equal([]);
    expect(rejected({ origin: undefined, web: { host: "10.0.0.1" } })).to.deep.equal(["origin", "web.host"]);
    expect(rejected({ keeper: first?.keeper })).to.deep.equal(["keeper"]);
    expect(rejected({ sequencer: "https://other.example" })).to.deep.equal(["machines"]);
    for (const machines of [
      [first, { ...second, address: first?.address }],
      [first, { ...second, keeper: first?.keeper }],
      [first, third, second],
      [{ ...first, roles: BOTH }],
      [{ address: "10.0.0.1", roles: ["proxy"] }, second],
    ]) {
      expect(rejected({ machines }), JSON.stringify(machines)).to.deep.equal(["machines"]);
    }
  });

  it("rejects a machine whose IP address is not private", () => {
    const problemsWith = (address: string) => rejected({ machines: [...MACHINES, { address, roles: ["proxy"] }] });
    for (const address of [
      "8.8.8.8",
      "2606:4700::1",
      "0.0.0.0",
      "::",
      "::ffff:808:808",
      "::ffff:0:0",
      "2002:808:808::1",
    ]) {
      expect(problemsWith(address), address).to.deep.equal(["machines"]);
    }
    for (const address of ["192.168.1.2", "172.16.0.1", "100.64.0.1", "fd00::1", "127.0.0.2"]) {
      expect(problemsWith(address), address).to.deep.equal([]);
    }
  });

  describe("doctor command", () => {
    const log = createLog({ operator: "test", level: "silent" }, process.stdout);
    const SECRETS = { tokens: "a".repeat(64), relay: "b".repeat(64) };
    let change: object;

    beforeEach(async () => {
      const machines = [
        { address: "127.0.0.1", roles: ["proxy", ...BOTH], keeper: { sender: { keystore: "keeper.json" } } },
        { address: "127.0.0.2", roles: ["web"], keeper: { sender: keyOf("keeper") } },
      ];
      // The first machine serves its report at a free port. The second one only runs `doctor`.
      change = {
        machines,
        web: { port: (await freePort()) - 13 },
        tokenSecretFile: "tokens",
        nostr: { keyFile: "relay" },
      };
    });

    function machineWith(address: string, files: object, env: object = {}, more: object = {}): SiteConfig {
      const folder = temporaryFolder("machine-");
      const keystore = { "keeper.json": JSON.stringify({ address: keyOf("own").address }) };
      for (const [name, text] of Object.entries({ ...keystore, ...files })) writeFileSync(join(folder, name), text);
      return load(address, { ...change, ...more }, env, folder);
    }

    /** Returns what `doctor` on the second machine finds wrong with the first, which runs with this configuration. */
    async function complaintAbout(first: SiteConfig): Promise<string | undefined> {
      const nothing = async () => ({ address: "", parts: [], closables: [] });
      const { closables } = await withMachineReport(first.layout, await machineReport(first), log, nothing);
      const findings = await peerFindings(machineWith("127.0.0.2", SECRETS)).finally(() => closables[0]?.close());
      expect(findings.filter(({ ok }) => !ok).map(({ subject }) => subject)).to.include.members(["127.0.0.2", "files"]);
      return findings.find(({ subject, ok }) => subject === "127.0.0.1" && !ok)?.detail;
    }

    it("reports exactly which shared secrets and settings differ between two machines", async () => {
      const first = (files: object, env?: object, more?: object) =>
        complaintAbout(machineWith("127.0.0.1", { ...SECRETS, ...files }, env, more));
      expect(await first({}, { DATABASE_URL: "postgres://another:user@db/site" })).to.equal(undefined);
      expect(await first({ tokens: `\ufeff${SECRETS.tokens.toUpperCase()}\r\n` })).to.equal(undefined);
      expect(await first({ tokens: "c".repeat(64) })).to.match(/: token secret$/);
      expect(await first({ relay: "c".repeat(64) })).to.match(/: key server's key$/);
      expect(await first({}, { SPONSOR_DATABASE_URL: "postgres://db/other" })).to.match(/: sponsor's database$/);
      expect(await first({}, {}, { name: "Edited" })).to.match(/: site.yaml$/);
      const copied = JSON.stringify({ address: keyOf("keeper").address });
      expect(await first({ "keeper.json": copied })).to.contain(keyOf("keeper").address);
    });

    it("reports a missing shared secret instead of generating a new one", async () => {
      for (const [setting, files] of Object.entries({
        tokenSecretFile: { relay: SECRETS.relay },
        "nostr.keyFile": { tokens: SECRETS.tokens },
      })) {
        const [finding] = await peerFindings(machineWith("127.0.0.2", files));
        expect(finding?.detail).to.contain(setting);
      }
    });
  });
});
