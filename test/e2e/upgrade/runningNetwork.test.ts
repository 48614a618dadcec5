import { execFile, fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { LOCAL } from "../../../devnet/differences";
import { startLocalNetwork, type LocalNetwork, ACCOUNTS } from "../../../devnet/network";
import type { RelayerProcess } from "../../../devnet/relayerProcess";
import { createLinkedToken, type LinkedToken } from "../../../devnet/tokens";
import type { FindingsReport } from "../../../relayer/app/doctor/doctor";
import { mined } from "../../../sdk/chain/mined";
import { builtProgram } from "../../../tools/build/targets.cjs";
import { plainEnvironment } from "../../support/processes/commandLine";
import { FIRST, PORTS, SECOND, SiteMachines, BALANCER } from "../../support/processes/siteMachines";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";
import { see } from "../browser/holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "../browser/person";
import { bySeats, chooseTable, mark, turn } from "../browser/table";
import { expectEachOnce } from "../processes/relayer/eachOnce";
import { BridgeTraffic } from "./bridgeTraffic";
import { RELEASE, buildRelease } from "./previousRelease";

type Program = "relayer" | "site";

const WAGER = parseEther(`${LOCAL.stake}`);
const GAINS = [`${WAGER}`, `${-WAGER}`];

describe(`A running network of ${RELEASE.version} that follows the upgrade guide`, function () {
  this.timeout(900_000);
  this.bail(true);
  const folder = temporaryFolder("upgrade-");
  const passwordFile = join(folder, "backup.password");
  let release: string;
  let network: LocalNetwork;
  let site: SiteMachines;
  let gold: LinkedToken;
  let traffic: BridgeTraffic;
  let sdkProgram: ChildProcess;
  let browser: Browser;
  let people: Person[] = [];
  /** The pages of the previous release, in the order of their seats. */
  let pages: readonly [Page, Page];
  /** The time at which the first of them was loaded. */
  let loadedAt: number;

  /** Runs a step of the studio's program, and returns its result. */
  async function step(name: string): Promise<unknown> {
    const exited = new AbortController();
    const onExit = (): void => exited.abort(new Error("The studio's program has exited."));
    sdkProgram.once("exit", onExit);
    sdkProgram.send(name);
    const [{ result }] = await once(sdkProgram, "message", { signal: exited.signal });
    sdkProgram.off("exit", onExit);
    return result;
  }

  /** Runs a command of the old or the new version with a process's configuration. */
  async function run(version: "old" | "new", program: Program, { name, config }: RelayerProcess, ...args: string[]) {
    const script = version === "old" ? join(release, `dist/bin/${program}.js`) : await builtProgram(program);
    const env = { ...plainEnvironment(), ...(program === "site" && site.environmentOf(name)), NODE_OPTIONS: "" };
    return new Promise<{ readonly code: unknown; readonly stdout: string; readonly stderr: string }>((resolve) => {
      execFile(process.execPath, [script, ...args, "--config", config], { env }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, stdout, stderr }),
      );
    });
  }

  /** Like `run`, but expects the command to succeed, and returns what it printed. */
  async function succeed(...command: Parameters<typeof run>): Promise<string> {
    const { code, stdout, stderr } = await run(...command);
    expect(code, stdout + stderr).to.equal(0);
    return stdout;
  }

  /** Backs up a stopped program with the old version, and returns the subjects that the new `doctor` finds fault with. */
  async function backUpAndCheck(program: Program, stopped: RelayerProcess): Promise<readonly string[]> {
    const file = join(folder, `${stopped.name}.backup`);
    await succeed("old", program, stopped, "backup", file, "--local-only", "--password-file", passwordFile);
    const { stdout } = await run("new", program, stopped, "doctor", "--json");
    const { findings } = JSON.parse(stdout) as FindingsReport;
    return findings.filter(({ ok }) => !ok).map(({ subject }) => subject);
  }

  /** Adds and funds a keeper, as the changelog asks. */
  async function addKeeper(machine: RelayerProcess): Promise<void> {
    const printed = await succeed("new", "site", machine, "add-keeper");
    const [, amount = "", to = ""] = /Send ([\d.]+) \w+ to the keeper (0x\w+)/.exec(printed) ?? [];
    await mined(network.home.account(ACCOUNTS.bob).sendTransaction({ to, value: parseEther(amount) }));
    for (const other of [BALANCER, SECOND]) copyFileSync(machine.config, join(site.folder, other, "site.yaml"));
  }

  async function morePayments(): Promise<void> {
    const before = Number(await step("countReceipts"));
    await until("another payment has a receipt", async () => Number(await step("countReceipts")) > before, LONG_WAIT);
  }

  before(async () => {
    writeFileSync(passwordFile, "the password of the backups", { mode: 0o600 });
    release = await buildRelease();
    const directory = join(folder, "network");
    network = await startLocalNetwork({
      directory,
      operators: 4,
      blockTime: LOCAL.chains.blockSeconds,
      sitePort: PORTS.sequencer,
      challengeSeconds: 3_600,
      firstRelease: release,
      onProgress: () => undefined,
    });
    gold = await createLinkedToken(network, "GOLD", "Game Gold");
    site = new SiteMachines(release);
    await site.start(network.home, join(directory, "home.json"));

    // In the release's folder, the program imports that release's package.
    const script = join(release, "sdkProgram.mjs");
    copyFileSync(join(__dirname, "sdkProgram.mjs"), script);
    const env = { ...plainEnvironment(), ...site.environmentOf(FIRST), NODE_OPTIONS: "" };
    sdkProgram = fork(script, [site.origin], { env, execArgv: [] });
    browser = await startBrowser(["--ignore-certificate-errors"]);
    traffic = new BridgeTraffic(network, gold);
  });

  after(async function () {
    if (this.test?.parent?.tests.some(({ state }) => state !== "passed") === true) {
      site?.printProblems();
      for (const { page } of people) console.log(`      ${page.url()}: ${await page.locator("body").innerText()}`);
    }
    sdkProgram?.kill();
    await traffic?.stop().catch(() => undefined);
    await browser?.close();
    await site?.stop();
    await network?.stop();
  });

  it("has messages, payments and wagered games in flight", async () => {
    await step("startGame");
    await step("startPayments");
    people = [await newPerson(browser, site.origin), await newPerson(browser, site.origin)];
    const [one, other] = people.map(({ page }) => page) as [Page, Page];
    const enter = async (page: Page): Promise<void> => {
      await chooseTable(page, "tic-tac-toe");
      await pressAsPlayer(page, "Play now");
    };
    await Promise.all([one, other].map(enter));
    pages = await bySeats(one, other);
    await mark(pages[0], 0);
    await mark(pages[1], 4);
    await turn(pages[0]);
    loadedAt = await pages[0].evaluate("performance.timeOrigin");
    await traffic.flows();
    await morePayments();
  });

  it("keeps delivering messages while each validator is stopped, and with every mix of versions", async () => {
    for (const relayer of network.relayers) {
      await succeed("old", "relayer", relayer, "status");
      await relayer.stop();
      const [failed] = await Promise.all([backUpAndCheck("relayer", relayer), traffic.flows()]);
      expect(failed).to.deep.equal(["api"]);
      await relayer.start();
      await until(`${relayer.name} is ready`, async () => (await fetch(`${relayer.url}/ready`)).ok, LONG_WAIT);
      await traffic.flows();
    }
  });

  it("restarts all machines of the site together, with a leader and a standby", async () => {
    const leader = site.supervisors.get(FIRST) as RelayerProcess;
    const standby = site.supervisors.get(SECOND) as RelayerProcess;
    await standby.stop();
    await leader.stop();
    await step("move");
    for (const machine of [leader, standby]) {
      // All but the last of these checks need running machines. The last needs a bucket, which this site lacks.
      expect(await backUpAndCheck("site", machine)).to.have.members([
        BALANCER,
        FIRST,
        SECOND,
        "sequencer",
        "web",
        "files",
      ]);
    }
    await addKeeper(leader);
    for (const proxy of site.proxies.values()) await proxy.stop();
    await Promise.all([...site.proxies.values(), leader, standby].map((each) => each.start()));
    await Promise.all([FIRST, SECOND].map((machine) => site.ready(machine)));
    const leading = await Promise.all([FIRST, SECOND].map((machine) => site.leads(machine)));
    expect(leading).to.have.members([true, false]);
    await morePayments();
  });

  it("lets the old SDK finish its wagered game, including a move that it made during the outage", async () => {
    expect(await step("finishGame")).to.deep.equal(GAINS);
  });

  it("lets the old pages finish their wagered game without a reload", async () => {
    const [ada, bob] = pages;
    await mark(ada, 1);
    await mark(bob, 8);
    await mark(ada, 2);
    await see(ada, /^You wagered 0\.1 BNB and received 0\.2 BNB/);
    expect(await ada.evaluate("performance.timeOrigin")).to.equal(loadedAt);
  });

  it("takes an old page to the new release once it needs code that the site no longer serves", async () => {
    const [ada] = pages;
    // A table shows no links, so this navigates as the browser's own buttons do.
    await ada.evaluate(`history.pushState(null, "", "/wallet/cash-out"); dispatchEvent(new PopStateEvent("popstate"))`);
    await ada.getByRole("button", { name: "try again" }).click();
    await ada.getByLabel("Recipient").waitFor();
    expect(await ada.evaluate("performance.timeOrigin")).to.be.above(loadedAt);
    for (const person of people.splice(0)) await person.leave();
  });

  it("lets the old SDK sign in and play a new wagered game", async () => {
    await step("startGame");
    expect(await step("finishGame")).to.deep.equal(GAINS);
  });

  it("certifies every payment that has a receipt", async () => {
    expect(await step("certifyPayments")).to.be.above(1);
  });

  it("has delivered every message exactly once", async () => {
    await traffic.stop();
    await traffic.settles();
    await expectEachOnce(network, gold);
  });
});
