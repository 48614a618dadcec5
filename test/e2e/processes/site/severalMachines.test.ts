import { once } from "node:events";
import { get } from "node:https";
import { connect, createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser, Page } from "playwright-core";
import { LOCAL } from "../../../../devnet/differences";
import { startHome, type ChainNode } from "../../../../devnet/localChains";
import { peerFindings } from "../../../../services/supervisor/doctor/peerFindings";
import { loadSiteConfig } from "../../../../services/supervisor/siteConfig";
import { ask } from "../../../../services/supervisor/supervise";
import { BALANCER, FIRST, NETWORK, PORTS, SECOND, SiteMachines } from "../../../support/processes/siteMachines";
import { deployHome } from "../../../support/scenes/homeChain";
import { LONG_WAIT, until } from "../../../support/until";
import { SLOW, button, withdraw, see } from "../../browser/holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "../../browser/person";
import { bySeats, chooseTable, mark, turn } from "../../browser/table";

/** The number of requests that show which web server an address is sent to. The sequencer's probes are far fewer. */
const SAMPLE = 40;

describe("A site on two machines behind a load balancer, with one site.yaml", function () {
  this.timeout(600_000);
  const site = new SiteMachines();
  const stops: (() => unknown)[] = [];
  const browsers: Browser[] = [];
  let home: ChainNode;
  let people: Person[];
  /** The players, in the order of their seats. */
  let players: readonly [Page, Page];

  const pidOf = async (machine: string, service: string) =>
    (await site.report(machine)).services?.[service]?.pid ?? NaN;

  async function failedChecks(): Promise<readonly string[]> {
    const config = loadSiteConfig(join(site.folder, SECOND, "site.yaml"), site.environmentOf(SECOND));
    return (await peerFindings(config)).filter(({ ok }) => !ok).map(({ subject }) => subject);
  }

  /** Kills all of a machine's services at once. The supervisor is paused first, so that it restarts none. */
  async function cutPower(machine: string): Promise<void> {
    const { services = {} } = await site.report(machine);
    site.supervisors.get(machine)?.signal("SIGSTOP");
    for (const { pid } of Object.values(services)) if (pid !== undefined) process.kill(pid, "SIGKILL");
    await Promise.all([site.supervisors.get(machine)?.kill(), site.proxies.get(machine)?.stop()]);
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
      const visit = () => new Promise((done) => get(`${site.origin}/health`, options, (got) => done(got.resume())));
      await Promise.all(Array.from({ length: SAMPLE }, visit));
      if ((await metric("sessions_total", "web", server)) >= before + SAMPLE) return options.localAddress;
    }
    throw new Error(`no address is sent to ${server}`);
  }

  /** Starts a browser whose connections to the site come from an address that this web server serves. */
  async function personAt(server: string): Promise<Person> {
    const localAddress = await addressServedBy(server);
    const router = createServer((socket) => {
      pipeline(socket, connect({ host: "127.0.0.1", port: site.port, localAddress }), socket, () => undefined);
    });
    await once(router.listen(0, "127.0.0.1"), "listening");
    stops.push(() => router.close());
    const rule = `--host-resolver-rules=MAP localhost 127.0.0.1:${(router.address() as AddressInfo).port}`;
    const browser = await startBrowser(["--ignore-certificate-errors", rule]);
    browsers.push(browser);
    return newPerson(browser, site.origin);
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
    home = await startHome({ blockTime: LOCAL.chains.blockSeconds });
    stops.push(() => {
      home.provider.destroy();
      return home.node.stop();
    });
    const deployment = join(site.folder, "home.json");
    await deployHome(home, deployment, new Wallet(Wallet.createRandom().privateKey));
    home.provider.minesAtOnce = false;
    await site.start(home, deployment);
  });

  afterEach(async function () {
    if (this.currentTest?.state !== "failed") return;
    for (const { page } of people ?? []) console.log(`      ${page.url()}: ${await page.locator("body").innerText()}`);
  });

  after(async function () {
    if (this.test?.parent?.tests.some(({ state }) => state !== "passed") === true) site.printProblems();
    await Promise.all(browsers.map((browser) => browser.close()));
    await site.stop();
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
    if (await site.leads(SECOND)) {
      await site.ready(FIRST);
      process.kill(await pidOf(SECOND, "sequencer"));
    }
    await until("the first machine leads", () => site.leads(FIRST), LONG_WAIT);
    await site.ready(SECOND);
    await cutPower(FIRST);

    await mark(ada, 1);
    await mark(bob, 8);
    await say(bob, ada, "Nice move!");
    await mark(ada, 2);
    await see(ada, /^You wagered 0\.1 BNB and received 0\.2 BNB/);
    expect(await site.leads(SECOND)).to.equal(true);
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
    const hasRestarted = async () => (await site.report(SECOND)).services?.identity?.restarts === 1;
    await until("the service is restarted", hasRestarted, LONG_WAIT);
    await site.ready(SECOND);
    const { text } = (await ask(`http://${SECOND}:${PORTS.monitor}/metrics`)) ?? {};
    expect(text).to.contain('site_service_restarts_total{service="identity"} 1');
  });
});
