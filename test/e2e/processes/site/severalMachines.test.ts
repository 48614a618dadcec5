import { randomBytes, randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { connect, createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser, Page } from "playwright-core";
import { stringify } from "yaml";
import { LOCAL } from "../../../../devnet/differences";
import { startHome, type ChainNode } from "../../../../devnet/localChains";
import { ACCOUNTS } from "../../../../devnet/network";
import { freePort } from "../../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../../devnet/relayerProcess";
import { selfSignedCertificate } from "../../../../devnet/site/haproxy";
import { peerFindings } from "../../../../services/supervisor/doctor/peerFindings";
import { loadSiteConfig } from "../../../../services/supervisor/siteConfig";
import { ask, type SiteReport } from "../../../../services/supervisor/supervise";
import { deployHome } from "../../../support/scenes/homeChain";
import { startPostgres } from "../../../support/store/postgres";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../../support/until";
import { SLOW, button, withdraw, see } from "../../browser/holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "../../browser/person";
import { bySeats, chooseTable, mark, turn } from "../../browser/table";

/** Each machine has a loopback address of its own, so all can use the default ports. */
const NETWORK = `127.${randomInt(2, 255)}`;
const BALANCER = `${NETWORK}.0.1`;
const FIRST = `${NETWORK}.0.2`;
const SECOND = `${NETWORK}.0.3`;
const PORTS = { monitor: 7_481, sequencer: 7_482, proxy: 7_489 } as const;
const POLL_MS = 900;
/** The number of requests that show which web server an address is sent to. The sequencer's probes are far fewer. */
const SAMPLE = 40;

describe("A site on two machines behind a load balancer, with one site.yaml", function () {
  this.timeout(600_000);
  const folder = temporaryFolder("machines-");
  const stops: (() => unknown)[] = [];
  const supervisors = new Map<string, RelayerProcess>();
  const proxies = new Map<string, RelayerProcess>();
  const browsers: Browser[] = [];
  let home: ChainNode;
  let port: number;
  let variables: NodeJS.ProcessEnv;
  let people: Person[];
  /** The players, in the order of their seats. */
  let players: readonly [Page, Page];

  const logOf = (machine: string): string => readFileSync(join(folder, machine, "relayer.log"), "utf8");
  const report = async (machine: string) =>
    JSON.parse((await ask(`http://${machine}:${PORTS.monitor}/ready`))?.text ?? "{}") as Partial<SiteReport>;
  const leads = async (machine: string) => (await ask(`http://${machine}:${PORTS.sequencer}/rollup`))?.ok === true;
  const pidOf = async (machine: string, service: string) => (await report(machine)).services?.[service]?.pid ?? NaN;

  async function ready(machine: string): Promise<void> {
    let last: Partial<SiteReport> = {};
    const isReady = async () => {
      last = await report(machine);
      return last.ready === true;
    };
    await until(`${machine} is ready`, isReady, { ...LONG_WAIT, details: () => last.reasons?.join("; ") ?? "" });
  }

  async function failedChecks(): Promise<readonly string[]> {
    const site = loadSiteConfig(join(folder, SECOND, "site.yaml"), { ...variables, SITE_MACHINE: SECOND });
    return (await peerFindings(site)).filter(({ ok }) => !ok).map(({ subject }) => subject);
  }

  /** Starts a machine's reverse proxy or its services. */
  async function start(machine: string, program: "proxy" | "monitor", yaml: string): Promise<RelayerProcess> {
    const url = `http://${machine}:${PORTS[program]}`;
    const place = {
      name: machine,
      url,
      directory: join(folder, machine),
      env: { ...variables, SITE_MACHINE: machine },
    };
    const started = await startRelayerProcess(yaml, place, "site", program === "proxy" ? ["proxy"] : undefined);
    (program === "proxy" ? proxies : supervisors).set(machine, started);
    return started;
  }

  /** Kills all of a machine's services at once. The supervisor is paused first, so that it restarts none. */
  async function cutPower(machine: string): Promise<void> {
    const { services = {} } = await report(machine);
    supervisors.get(machine)?.signal("SIGSTOP");
    for (const { pid } of Object.values(services)) if (pid !== undefined) process.kill(pid, "SIGKILL");
    await Promise.all([supervisors.get(machine)?.kill(), proxies.get(machine)?.stop()]);
  }

  /** Reads one of the load balancer's metrics of a server, such as `haproxy_server_current_sessions`. */
  async function metric(name: string, backend: string, server: string, more = ""): Promise<number> {
    const lines = (await ask(`http://${BALANCER}:${PORTS.proxy}/metrics`))?.text.split("\n") ?? [];
    const series = `haproxy_server_${name}{proxy="${backend}",server="${server}"${more}} `;
    return Number(lines.find((line) => line.startsWith(series))?.slice(series.length));
  }

  /** Returns an IP address whose requests the load balancer sends to this web server. */
  async function addressServedBy(server: string): Promise<string> {
    await until(
      `the proxy sees that ${server} is up`,
      async () => (await metric("status", "web", server, ',state="UP"')) === 1,
      LONG_WAIT,
    );
    for (let last = 1; last < 255; last++) {
      const options = { localAddress: `${NETWORK}.1.${last}`, family: 4, rejectUnauthorized: false };
      const before = await metric("sessions_total", "web", server);
      const visit = () =>
        new Promise((done) => get(`https://localhost:${port}/health`, options, (got) => done(got.resume())));
      await Promise.all(Array.from({ length: SAMPLE }, visit));
      if ((await metric("sessions_total", "web", server)) >= before + SAMPLE) return options.localAddress;
    }
    throw new Error(`no address is sent to ${server}`);
  }

  /** Starts a browser whose connections to the site come from an address that this web server serves. */
  async function personAt(server: string): Promise<Person> {
    const localAddress = await addressServedBy(server);
    const router = createServer((socket) => {
      pipeline(socket, connect({ host: "127.0.0.1", port, localAddress }), socket, () => undefined);
    });
    await once(router.listen(0, "127.0.0.1"), "listening");
    stops.push(() => router.close());
    const rule = `--host-resolver-rules=MAP localhost 127.0.0.1:${(router.address() as AddressInfo).port}`;
    const browser = await startBrowser(["--ignore-certificate-errors", rule]);
    browsers.push(browser);
    return newPerson(browser, `https://localhost:${port}`);
  }

  /** Sends a phrase in the table's chat until the other player sees it. A message is lost while the relay is down. */
  async function say(speaker: Page, listener: Page, phrase: string): Promise<void> {
    const heard = listener.getByRole("log").getByText(phrase).first();
    const isHeard = async (): Promise<boolean> => {
      await button(speaker, "Chat").click();
      await button(speaker, phrase).click();
      await heard.waitFor({ timeout: 3_000 }).catch(() => undefined);
      await speaker.keyboard.press("Escape");
      return heard.isVisible();
    };
    await button(listener, "Chat").click();
    await until(`"${phrase}" arrives`, isHeard, SLOW);
    await listener.keyboard.press("Escape");
  }

  before(async () => {
    const postgres = await startPostgres();
    stops.push(() => postgres.stop());
    home = await startHome({ blockTime: LOCAL.chains.blockSeconds });
    stops.push(() => {
      home.provider.destroy();
      return home.node.stop();
    });
    const deployment = join(folder, "home.json");
    await deployHome(home, deployment, new Wallet(Wallet.createRandom().privateKey));
    home.provider.minesAtOnce = false;

    const { certificate, ca } = selfSignedCertificate(folder);
    variables = {
      NODE_EXTRA_CA_CERTS: ca,
      DATABASE_URL: await postgres.createDatabase("site"),
      SEQUENCER_DATABASE_URL: await postgres.createDatabase("sequencer"),
    };
    port = await freePort();
    const keyOf = (index: number) => ({ privateKey: (home.account(index).signer as Wallet).privateKey });
    const chain = { name: "home", deployment, rpcUrls: [home.node.url], walletRpc: home.node.url, pollMs: POLL_MS };
    const roles = ["web", "sequencer"];
    const yaml = stringify({
      origin: `https://localhost:${port}`,
      filesOrigin: `https://127.0.0.1:${port}`,
      machines: [
        { address: BALANCER, roles: ["proxy"] },
        { address: FIRST, roles },
        { address: SECOND, roles },
      ],
      chains: [{ ...chain, ...LOCAL.chains.names.home, votes: home.votes, maxGasPriceGwei: 100 }],
      tokenSecretFile: "token-secret",
      nostr: { keyFile: "key-server.key" },
      peers: { fromRegistry: false },
      web: { tokenDifficulty: 1, totalCallsPerSecond: 200 },
      proxy: { host: "127.0.0.1", httpPort: await freePort(), certificate },
      sequencer: { ...LOCAL.sequencer, sender: keyOf(ACCOUNTS.sequencer), threads: 1 },
      sponsor: { ...LOCAL.sponsor, sender: keyOf(ACCOUNTS.sponsor) },
      stake: LOCAL.stake,
    });
    const secrets = ["token-secret", "key-server.key"].map((name) => [name, randomBytes(32).toString("hex")] as const);
    for (const machine of [BALANCER, FIRST, SECOND]) {
      mkdirSync(join(folder, machine));
      for (const [name, secret] of secrets) writeFileSync(join(folder, machine, name), secret);
      await start(machine, "proxy", yaml);
    }
    // The first machine registers the games. Its sequencer then leads, and its sponsor is the one that sends.
    await start(FIRST, "monitor", yaml);
    const isSending = async () => logOf(FIRST).includes('"kind":"sending"') && leads(FIRST);
    await until("the first machine sends transactions", isSending, LONG_WAIT);
    await start(SECOND, "monitor", yaml);
    await Promise.all([FIRST, SECOND].map(ready));
  });

  afterEach(async function () {
    if (this.currentTest?.state !== "failed") return;
    for (const { page } of people ?? []) console.log(`      ${page.url()}: ${await page.locator("body").innerText()}`);
  });

  after(async function () {
    if (this.test?.parent?.tests.some(({ state }) => state !== "passed") === true) {
      for (const machine of supervisors.keys()) {
        console.log(
          logOf(machine)
            .replace(/^\{"level":"info".*\n/gm, "")
            .slice(-6_000),
        );
      }
    }
    await Promise.all(browsers.map((browser) => browser.close()));
    await Promise.all([...supervisors.values(), ...proxies.values()].map((each) => each.stop()));
    for (const stop of stops.reverse()) await stop();
  });

  it("fails none of the doctor command's checks except the one for shared file storage, which this site lacks", async () => {
    expect(await failedChecks()).to.deep.equal(["files"]);
  });

  it("matches two players on different machines for a wagered game, and lets them chat and make moves", async () => {
    people = [await personAt("web1"), await personAt("web2")];
    const [one, other] = people.map(({ page }) => page) as [Page, Page];
    const enter = async (page: Page): Promise<void> => {
      await page.goto("/friends");
      await pressAsPlayer(page, "Enable chat", false);
      await button(page, "Add friend").waitFor();
      await chooseTable(page, "tic-tac-toe");
      await pressAsPlayer(page, "Play now");
    };
    await Promise.all([one, other].map(enter));
    players = await bySeats(one, other);
    await say(...players, "Good luck!");
    await mark(players[0], 0);
    await mark(players[1], 4);
    await turn(players[0]);
    for (const server of ["web1", "web2"]) {
      expect(await metric("current_sessions", "web_sockets", server), server).to.be.at.least(1);
    }
  });

  it("lets two players chat, finish their game and withdraw after the leading sequencer's machine loses power", async () => {
    const [ada, bob] = players;
    // On a busy computer, the first machine may have lost its lease. SIGTERM hands the lead back.
    if (await leads(SECOND)) await ready(FIRST).then(async () => process.kill(await pidOf(SECOND, "sequencer")));
    await until("the first machine leads", () => leads(FIRST), LONG_WAIT);
    await ready(SECOND);
    await cutPower(FIRST);

    await mark(ada, 1);
    await mark(bob, 8);
    await say(bob, ada, "Nice move!");
    await mark(ada, 2);
    await see(ada, /^You wagered 0\.1 BNB and received 0\.2 BNB/);
    expect(await leads(SECOND)).to.equal(true);
    expect(await failedChecks()).to.deep.equal([FIRST, "sequencer", "files"]);

    // The second machine must post the batches, index them, and take over the sponsor's account to pay this.
    const receiver = Wallet.createRandom().address;
    const [, promised] = await withdraw(ada, receiver);
    await ada.getByText("Paid", { exact: true }).waitFor(SLOW);
    expect(await home.provider.getBalance(receiver)).to.equal(promised);
    for (const person of people.splice(0)) await person.leave();
  });

  it("restarts a killed service and counts the restart in its metrics", async () => {
    process.kill(await pidOf(SECOND, "identity"), "SIGKILL");
    const hasRestarted = async () => (await report(SECOND)).services?.identity?.restarts === 1;
    await until("the service is restarted", hasRestarted, LONG_WAIT);
    await ready(SECOND);
    const { text } = (await ask(`http://${SECOND}:${PORTS.monitor}/metrics`)) ?? {};
    expect(text).to.contain('site_service_restarts_total{service="identity"} 1');
  });
});
