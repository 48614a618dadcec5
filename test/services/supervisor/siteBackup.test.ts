import { existsSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, getBytes, parseEther } from "ethers";
import { freePort } from "../../../devnet/nodes/nodes";
import { GAMES } from "../../../protocol/api/siteNetwork";
import { fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { undeclaredFiles } from "../../../runtime/backup/dataItems";
import { writeKeystore } from "../../../runtime/config/keystore";
import { recordRemoteStores } from "../../../runtime/backup/storeChoice";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import type { Started } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { startBots } from "../../../services/bots/startBots";
import { BUCKET_FOLDERS } from "../../../services/files/bucketBackup";
import { startFiles } from "../../../services/files/startFiles";
import { PARTIALS } from "../../../services/files/store/diskBucket";
import { startIdentity } from "../../../services/identity/startIdentity";
import { startIndexer } from "../../../services/indexer/startIndexer";
import { startLive } from "../../../services/live/startLive";
import { startKeeper } from "../../../services/keeper/startKeeper";
import { startPush } from "../../../services/push/startPush";
import { urlOf } from "../../../services/site/serverUrl";
import { startSponsor } from "../../../services/sponsor/startSponsor";
import { SERVICES } from "../../../services/supervisor/services";
import { loadSiteConfig, type SiteConfig } from "../../../services/supervisor/siteConfig";
import { finishSiteRestore, siteBackupPlan, siteData } from "../../../services/supervisor/storage/siteData";
import { s3Findings } from "../../../services/supervisor/doctor/siteFindings";
import { siteMoves } from "../../../services/supervisor/storage/siteMoves";
import { siteStoreChoices } from "../../../services/supervisor/storage/storeChoices";
import { backUp, restoreElsewhere } from "../../support/backups";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { failure } from "../../support/expectError";
import { accountOf } from "../../support/localAccounts";
import { openChat, startChatRelay } from "../../support/scenes/chatScene";
import { startLayer2 } from "../../support/scenes/layer2";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { s3ConfigIn, startStandIn } from "../../support/store/s3";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { running, type TasksFixture } from "../../tasks/support";

const POLL_MS = 150;
const BOARD = Buffer.alloc(BLOCK_BYTES + 1, "<p>board");
const PICTURE = fileIdOf(Buffer.from("picture"));
const MANIFEST = Buffer.from(
  JSON.stringify({
    name: "Go",
    line: "A game",
    picture: PICTURE,
    board: fileIdOf(BOARD),
    tables: [{ seats: 2, moves: 9 }],
  }),
);
const GIFT = parseEther("1");

/** Returns every string in a value that is a path below a folder. */
function pathsBelow(folder: string, value: unknown): readonly string[] {
  if (typeof value === "string") return value.startsWith(folder + sep) ? [value] : [];
  return typeof value === "object" && value !== null
    ? Object.values(value).flatMap((each) => pathsBelow(folder, each))
    : [];
}

describe("Site backup and restore", () => {
  const sponsor = Wallet.createRandom();
  const warnings: string[] = [];
  const stops: (() => unknown)[] = [];
  let fixture: TasksFixture;
  let endpoint: InProcessEndpoint;
  let clients = 0;

  const stopAll = async (): Promise<void> => {
    for (const stop of stops.splice(0)) await stop();
  };
  before(async () => {
    fixture = await running();
    endpoint = await startInProcessEndpoint();
  });
  after(() => endpoint.stop());
  afterEach(stopAll);

  async function newSite(rpcUrl: string, more = {}): Promise<SiteConfig> {
    const folder = temporaryFolder("site-");
    await writeKeystore(join(folder, "sponsor.json"), sponsor.privateKey, "password", { light: true });
    writeFileSync(join(folder, "sponsor.password"), "password", { mode: 0o600 });
    const place = async (settings = {}) => ({ port: await freePort(), ...settings });
    const sender = { keystore: "sponsor.json", passwordFile: "sponsor.password" };
    const settings = {
      chains: [{ ...hardhatChain(fixture.file, rpcUrl), pollMs: POLL_MS }],
      stake: 0.1,
      pollMs: POLL_MS,
      peers: {},
      games: Object.fromEntries(GAMES.map((game) => [game, 1])),
      sequencer: { sender: { privateKey: accountOf(8).privateKey } },
      sponsor: await place({ sender, gift: 1, dailyGifts: 15, ipPercent: 100 }),
      bots: await place(),
      live: await place(),
      push: await place(),
      keeper: await place({ sender: { privateKey: accountOf(9).privateKey } }),
      indexer: await place(),
      files: await place(),
      nostr: await place(),
      identity: await place(),
    };
    return siteOf({ ...settings, ...more }, folder);
  }

  /** Starts every service that stores data. The sequencer runs in this thread, so that it can use the chain's clock. */
  async function start(
    site: SiteConfig,
    takeOver = false,
  ): Promise<{ readonly api: SequencerApi; readonly relay: string }> {
    const { store, rollup } = site.sequencer!;
    const layer2 = await startLayer2(fixture.deployment, {}, { store, log: rollup!.sequencer!.directory }, takeOver);
    stops.unshift(layer2.stop);
    const relay = await startChatRelay(dirname(site.nostr.keyFile), site.nostr.store);
    stops.unshift(relay.close);
    const log = createLog({ operator: "site", level: "warn" }, { write: (line) => void warnings.push(line) });
    const contracts: Record<string, { readonly address: string } | undefined> = site.chains[0].deploymentFile.contracts;
    const addressOf = async (name: string) => contracts[name]?.address;
    const starters: Record<string, () => Promise<Started>> = {
      sponsor: () => startSponsor({ ...site.sponsor, sequencer: layer2.url, games: [1] }, log),
      keeper: () => startKeeper(site.keeper!, log),
      indexer: () => startIndexer(site.indexer, log),
      files: () => startFiles(site.files, { indexer: undefined, visitorRpc: site.visitorRpc, addressOf }, log),
      bots: () => startBots(site.bots, log),
      live: () => startLive(site.live, log),
      push: () => startPush(site.push, log),
      identity: () => startIdentity(site.identity, log),
    };
    // A new service must be started here too, so that the test sees the files that it creates.
    expect(SERVICES).to.have.all.keys(...Object.keys(starters), "sequencer", "nostr", "web");
    for (const starter of Object.values(starters)) {
      const end = new AbortController();
      const { parts, closables } = await starter();
      const working = Promise.allSettled(parts.map((part) => part(end.signal)));
      stops.unshift(async () => {
        end.abort();
        await working;
        for (const { close } of closables) await close();
      });
    }
    await until("the sponsor is ready", async () => (await fetch(`${urlOf(site.sponsor.relayer.api)}/ready`)).ok, {
      minPause: POLL_MS,
      details: () => warnings.slice(-5).join(""),
    });
    return { api: new SequencerApi(layer2.url, fetch), relay: relay.origin };
  }

  /** Asks for a gift with a token that is signed with `secret`, and returns the error code or "OK". */
  async function fund(site: SiteConfig, secret: string, address: string): Promise<string> {
    const authorization = `Bearer ${new Tokens(secret).issue(`client:${++clients}`, 60)}`;
    const headers = { "content-type": "application/json", authorization };
    const request = { method: "POST", headers, body: JSON.stringify({ address }) };
    const response = await fetch(`${urlOf(site.sponsor.relayer.api)}/sponsor/fund`, request);
    return ((await response.json()) as { readonly error?: string }).error ?? "OK";
  }

  const balanceOf = async (api: SequencerApi, { address }: { readonly address: string }) =>
    (await api.accountsOf(address.toLowerCase()))[0]!.balances[0]!;

  it("restores a running site into an empty folder, and recovers L2 transfers that were posted after the backup", async () => {
    const lost = await newSite(endpoint.url);
    await setBalance(sponsor.address, parseEther("100"));
    const { registry } = fixture.deployment.games!;
    await registry.registerGame((await registry.gameOf(1)).rules, 0, 1_000_000, `ipfs://${fileIdOf(MANIFEST).cid}`, 0);
    const game = Number(await registry.gameCount());
    const ada = Wallet.createRandom();
    const bob = Wallet.createRandom();
    const eve = Wallet.createRandom();
    const jwks = async (site: SiteConfig) => (await fetch(`${urlOf(site.identity)}/identity/jwks`)).json();

    let { api, relay } = await start(lost);
    const secret = loadTokenSecret(lost.tokenSecretFile);
    await uploadFiles(urlOf(lost.files), [MANIFEST, BOARD], { game }, { pausesMs: [] });
    expect(await fund(lost, secret, ada.address)).to.equal("OK");
    const chat = await openChat(relay, ada.privateKey);
    await chat.chat.bind(chat.sign).finally(chat.close);
    const keys = await jwks(lost);
    const backup = await backUp(await siteBackupPlan(lost));

    // After the backup, Bob gets a gift and gives most of it to Ada.
    expect(await fund(lost, secret, bob.address)).to.equal("OK");
    const from = await balanceOf(api, bob);
    const to = await balanceOf(api, ada);
    const signer = await walletSigner(bob, { chainId: 31_337n, rollup: lost.rollup.address });
    const account = new L2Account(api, from.account, signer);
    const transfer = { kind: "Transfer", from: from.index, to: to.index, amount: parseEther("0.95") } as const;
    const [sent] = await api.submit([await account.signOnly(transfer, { receiver: getBytes(ada.address), asset: 0 })]);
    await until(
      "the transfer is posted",
      async () => !["pending", "included"].includes((await api.receipt(sent!.hash))!.status),
      { minPause: POLL_MS },
    );
    await stopAll();
    expect(undeclaredFiles(lost.directory, await siteData(lost))).to.deep.equal([]);
    expect([...BUCKET_FOLDERS, PARTIALS]).to.include.members(readdirSync(lost.files.directory));
    renameSync(lost.directory, `${lost.directory}-lost`);

    const config = await restoreElsewhere(backup, "site");
    finishSiteRestore(config);
    const site = loadSiteConfig(config);
    expect([site.directory, existsSync(join(site.directory, "proxy"))]).to.deep.equal([
      join(dirname(config), "data/site"),
      true,
    ]);
    ({ api, relay } = await start(site, true));
    const board = await fetch(`${urlOf(site.files)}/files/${fileIdOf(BOARD).cid}`);
    expect(Buffer.from(await board.arrayBuffer()).equals(BOARD)).to.equal(true);
    expect(await jwks(site))
      .to.deep.equal(keys)
      .and.to.have.property("keys");
    const again = await openChat(relay, ada.privateKey);
    stops.unshift(again.close);
    expect(again.chat.state).to.equal("ready");
    expect((await balanceOf(api, ada)).amount).to.equal(GIFT + transfer.amount);
    expect([await fund(site, secret, bob.address), await fund(site, secret, eve.address)]).to.deep.equal([
      "NO_GIFT",
      "OK",
    ]);
  });

  it("has a backup inventory entry for every path inside the site's directory that a service is configured to use", async () => {
    const site = await newSite("http://127.0.0.1:1");
    const declared = (await siteData(site)).flatMap((item) => ("path" in item ? [item.path] : []));
    // The indexer's directory is declared file by file.
    const undeclared = pathsBelow(site.directory, site).filter((path) => !declared.includes(path));
    expect([...new Set(undeclared)]).to.deep.equal([site.indexer.directory]);
  });

  it("fails unless it has each database and the bucket that the services last used", async () => {
    const s3 = { url: "http://127.0.0.1:1/games", accessKeyId: "id", secretFile: "sponsor.password" };
    const { path } = await newSite("http://127.0.0.1:1", { files: { s3 } });
    const env = {
      DATABASE_URL: "postgres://site@127.0.0.1:1/site",
      SPONSOR_DATABASE_URL: "postgres://site@127.0.0.1:1/sponsor",
      SEQUENCER_DATABASE_URL: "postgres://sequencer@127.0.0.1:1/log",
    };
    const site = loadSiteConfig(path, env);
    const choices = Object.keys(SERVICES).flatMap((name) => siteStoreChoices(site, name));
    const moved = (await siteMoves(site)).filter((move) => move.path.endsWith(".sqlite"));
    expect(choices.map((choice) => choice.path)).to.have.members([
      ...moved.map((move) => move.path),
      site.files.directory,
    ]);
    await recordRemoteStores(choices, { warn: () => expect.fail("a store was not recorded") });
    const messageOf = async (other: SiteConfig) => (await failure(backUp(await siteBackupPlan(other)))).message;
    for (const [name, url] of Object.entries(env)) {
      expect(await messageOf(loadSiteConfig(path, { ...env, [name]: "" }))).to.contain(url.replace(/\w+@/, ""));
    }
    expect(await messageOf({ ...site, files: { ...site.files, s3: undefined } })).to.contain(s3.url);
  });

  it("backs up a web machine that lacks the sequencer's key, and says that another machine needs a backup too", async () => {
    const folder = temporaryFolder("site-");
    const machines = [
      { address: "127.0.0.1", roles: ["proxy", "web"] },
      { address: "127.0.0.2", roles: ["sequencer"] },
    ];
    const settings = {
      machines,
      origin: "http://localhost:7480",
      chains: [hardhatChain(fixture.file, "http://127.0.0.1:1")],
      sequencer: { sender: { keystore: "keys/sequencer.json" } },
      sponsor: { sender: { privateKey: sponsor.privateKey } },
    };
    const plan = await siteBackupPlan(siteOf(settings, folder, { SITE_MACHINE: "127.0.0.1" }));
    expect(existsSync(await backUp(plan))).to.equal(true);
    expect(plan.notes).to.have.lengthOf(1);
    const ofSequencer = await siteBackupPlan(siteOf(settings, folder, { SITE_MACHINE: "127.0.0.2" }));
    expect((await failure(backUp(ofSequencer))).message).to.contain("sequencer.sender.keystore");
  });

  it("has a check in doctor that fails if the bucket does not work", async () => {
    const standIn = await startStandIn();
    stops.push(standIn.stop);
    const s3 = s3ConfigIn(temporaryFolder("s3-"), standIn.settings);
    const site = await newSite("http://127.0.0.1:1", { files: { s3 } });
    expect((await s3Findings(site))[0]?.ok).to.equal(true);
    standIn.proxy = ({ method }, response) => method === "DELETE" && Boolean(response.writeHead(403).end());
    expect((await s3Findings(site))[0]?.ok).to.equal(false);
  });
});
