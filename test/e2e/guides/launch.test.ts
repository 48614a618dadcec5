import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { JsonRpcProvider, Wallet, id, parseEther, toQuantity } from "ethers";
import type { Browser } from "playwright-core";
import { parse, stringify } from "yaml";
import { freePort } from "../../../devnet/nodes/nodes";
import { selfSignedCertificate } from "../../../devnet/site/haproxy";
import { TIMEOUT_STATUS_PATH, type TimeoutStatus } from "../../../relayer/layer2/probe/outageMonitor";
import { writeKeystore } from "../../../runtime/config/keystore";
import type { SiteReport } from "../../../services/supervisor/supervise";
import { TcpProxy } from "../../support/failover/tcpProxy";
import { Terminal } from "../../support/processes/terminal";
import { holdLesson } from "../../support/scenes/classroom";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";
import { expectAccessible } from "../browser/audit";
import { SLOW, withdraw } from "../browser/holder";
import { newPerson, startBrowser, type Person } from "../browser/person";
import { meet, playDice } from "../browser/table";

const REPOSITORY = resolve(__dirname, "../../..");
const MAX_COMMANDS = 20;
/** Only ends the wait for a site that never starts: its processes may share a core with all other tests. */
const START_MS = 600_000;
/** Commands that keep running, and those that ask. */
const STAYS = / (run|proxy)( --config \S+)?$/;
const ASKS = /hardhat (deploy|fund|validator:register|qcp:rotate)|site -- run/;
/** The requests of a first visit that the proxy's limits allow for. `proxy.test.ts` sends thirty such visits. */
const FIRST_VISIT = 40;

/** More ports than a site takes. */
const SITE_PORTS = 16;

/** Returns the first of a site's free ports in a row, below those that the system hands out. */
async function freePorts(from: number): Promise<number> {
  for (let first = from; ; first += SITE_PORTS) {
    const wanted = Array.from({ length: SITE_PORTS }, (_, offset) => first + offset);
    if (`${await Promise.all(wanted.map((port) => freePort(port)))}` === `${wanted}`) return first;
  }
}

/** Lowers the difficulty of the proof of work, which would cost thirty players a minute of CPU time. */
function withEasyChallenges(siteFile: string): string {
  const file = parse(siteFile) as { readonly web: object };
  return stringify({ ...file, web: { ...file.web, tokenDifficulty: 100 } });
}

describe("The commands in docs/guides/deploy/launch-testnet.md, on a local BSC-like chain", function () {
  this.timeout(900_000);
  const folder = temporaryFolder("launch-");
  const wallet = new Wallet(id("launch"));
  const terminals = new Map<string, Terminal>();
  const variables: Record<string, string | number> = { XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder };
  let proxy: object;
  let first: number;
  let provider: JsonRpcProvider;
  /** Another port of the same endpoint, which stands in for a second RPC provider. */
  let secondRpc: TcpProxy;
  let browser: Browser;
  let people: [Person, Person];

  function terminal(command: string, more: object = {}): Terminal {
    const exports = Object.entries({ ...variables, ...more }).map(([name, value]) => `export ${name}='${value}'\n`);
    return new Terminal(folder, `${exports.join("")}${command}`);
  }
  async function run(command: string, more?: object): Promise<string> {
    const user = terminal(command, more);
    expect((await user.ended)[0], `${command}\n${user.output}`).to.equal(0);
    return user.output;
  }
  const report = (port: number): Promise<SiteReport | undefined> =>
    fetch(`http://127.0.0.1:${port + 1}/ready`).then(
      (response) => response.json() as Promise<SiteReport>,
      () => undefined,
    );
  const ready = (port: number) =>
    until("the site is ready", async () => (await report(port))?.ready === true, { timeout: START_MS }).catch(
      async () => {
        const logs = [...terminals].map(([name, { output }]) => `${name}:\n${output.slice(-1_500)}`);
        throw new Error(`${(await report(port))?.reasons.join("; ")}\n${logs.join("\n")}`);
      },
    );
  /** Resolves when the sequencer's probe gets through the proxy. */
  const reachable = () =>
    until(
      "the probe reports no outage",
      async () => {
        const response = await fetch(`http://127.0.0.1:${first + 2}${TIMEOUT_STATUS_PATH}`);
        return ((await response.json()) as TimeoutStatus).outage === undefined;
      },
      LONG_WAIT,
    );
  const metrics = async (port: number) => (await fetch(`http://127.0.0.1:${port + 1}/metrics`)).text();
  const edit = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), "utf8")));

  before(async () => {
    const files = execFileSync("git", ["ls-files", "-co", "--exclude-standard"], { cwd: REPOSITORY, encoding: "utf8" });
    for (const file of files.split("\n").filter((each) => each !== "" && existsSync(join(REPOSITORY, each)))) {
      cpSync(join(REPOSITORY, file), join(folder, file));
    }
    symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"));
    // Compiling again would take minutes.
    for (const built of ["artifacts", "cache", "typechain-types"]) {
      cpSync(join(REPOSITORY, built), join(folder, built), { recursive: true });
    }
    edit("cache/solidity-files-cache.json", (text) =>
      text.replaceAll(`"${REPOSITORY}/contracts/`, `"${folder}/contracts/`),
    );
    const chain = terminal("npm run rehearsal");
    terminals.set("chain", chain);
    await chain.says("Ctrl-C ends it");
    const [rpc = "", node = ""] = chain.output.match(/http:\/\/\S+/g) ?? [];
    secondRpc = await TcpProxy.start(() => Number(new URL(rpc).port));
    provider = new JsonRpcProvider(node, 97, { staticNetwork: true, cacheTimeout: -1 });
    await provider.send("anvil_setBalance", [wallet.address, toQuantity(parseEther("2"))]);
    writeFileSync(join(folder, "password"), "secret", { mode: 0o600 });
    await writeKeystore(join(folder, "wallet.json"), wallet.privateKey, "secret", { light: true });
    // These ports stay unbound for minutes, so they lie below those that `freePort` gives to other tests.
    first = await freePorts(10_200);
    const port = await freePort();
    const { certificate, ca } = selfSignedCertificate(folder);
    // Nothing listens beyond this machine, and no certificate authority is asked.
    proxy = { host: "127.0.0.1", httpPort: await freePort(), certificate };
    Object.assign(variables, {
      BSC_TESTNET_RPC: rpc,
      SECOND_RPC: `http://127.0.0.1:${secondRpc.port}`,
      KEYSTORE: "wallet.json",
      KEYSTORE_PASSWORD_FILE: "password",
      DOMAIN: `localhost:${port}`,
      FILES_DOMAIN: `127.0.0.1:${port}`,
      NODE_EXTRA_CA_CERTS: ca,
    });
    browser = await startBrowser(["--ignore-certificate-errors"]);
  });

  afterEach(async function () {
    if (this.currentTest?.state !== "failed") return;
    for (const page of browser.contexts().flatMap((context) => context.pages())) {
      console.log(`      ${page.url()}: ${await page.locator("body").innerText()}`);
    }
  });

  after(async () => {
    await browser?.close();
    provider?.destroy();
    for (const each of [...terminals.values()].reverse()) await each.interrupt();
    await secondRpc?.close();
  });

  it("launch a site with four validators from a fresh clone and 2 tBNB, without copying any address by hand", async () => {
    const [page = ""] = readFileSync(join(REPOSITORY, "docs/guides/deploy/launch-testnet.md"), "utf8").split(
      "\n## Result",
    );
    const blocks = Array.from(page.matchAll(/```sh\n([\s\S]*?)```/g), ([, block = ""]) => block.trimEnd().split("\n"));
    const [clone = "", ...commands] = blocks.flat().map((line) => line.replace(/ +# .*/, ""));
    expect(clone).to.match(/npm ci$/);
    expect([clone, ...commands].join(" && ").split(" && ")).to.have.length.at.most(MAX_COMMANDS);
    expect(commands.join()).not.to.contain("0x");

    // The deployer's own decisions.
    const own = { ALLOW_EOA_MULTISIG: true, COS_START: Math.floor(Date.now() / 1_000) };
    edit("deploy/networks/bscTestnet.yaml", (text) =>
      text
        .replace(
          /^(MULTISIG|GUARDIAN|SECURITY_COUNCIL|CONTRIBUTORS|ADVISORS|INVESTORS): ""/gm,
          (_, key: string) => `${key}: "${new Wallet(id(key)).address}"`,
        )
        .replace(/^(ALLOW_EOA_MULTISIG|COS_START): .*/gm, (_, key: keyof typeof own) => `${key}: ${own[key]}`),
    );
    const operators = [1, 2, 3, 4].map(async (number) => {
      const PORT = await freePort();
      return { OP: `operator-${number}`, PORT, PUBLIC_URL: `http://127.0.0.1:${PORT}` };
    });
    for (const line of commands) {
      const command = line + (ASKS.test(line) ? " --yes" : line.includes("site -- init") ? ` --port ${first}` : "");
      if (line.includes("site -- status")) await ready(first).then(reachable);
      if (line.includes("site -- run")) edit("site.yaml", withEasyChallenges);
      if (line.includes("site -- proxy")) edit("site.yaml", (text) => stringify({ ...(parse(text) as object), proxy }));
      const all = line.includes("$OP") ? await Promise.all(operators) : [{ OP: "" }];
      if (STAYS.test(line)) for (const more of all) terminals.set(`${line} ${more.OP}`, terminal(command, more));
      else if (line.includes("validator:register")) {
        await Promise.all(all.map((more) => run(`${command} --skip-speed-check`, more)));
      } else for (const more of all) await run(command, more);
    }
    expect(await metrics(first)).to.contain('site_service_ready{service="sponsor"} 1');
    expect(await metrics(first)).to.contain('site_service_ready{service="keeper"} 1');
    expect(await (await fetch(`http://127.0.0.1:${first + 9}/metrics`)).text()).to.contain("haproxy_frontend_status");
  });

  it("produce a site where two new players sign up over TLS, finish a game of Liar's Dice and withdraw", async () => {
    const origin = `https://${variables.DOMAIN}`;
    people = [await newPerson(browser, origin, "phone"), await newPerson(browser, origin)];
    const ada = people[0].page;
    const bob = people[1].page;
    for (const page of [ada, bob]) page.setDefaultTimeout(SLOW.timeout);
    // The proxy was started before the site was ready, and says that it is down until it has asked again.
    await until("the proxy serves the site", async () => (await ada.goto("/"))?.ok() === true, { timeout: START_MS });
    const visitor = await browser.newPage({ ignoreHTTPSErrors: true });
    let requests = 0;
    await visitor.on("request", () => requests++).goto(origin, { waitUntil: "networkidle", ...SLOW });
    await visitor.close();
    console.log(`      requests of a first visit: ${requests}`);
    expect(requests).to.be.at.most(FIRST_VISIT);
    await meet(ada, bob, "liars-dice");
    await playDice([ada, bob]);
    await ada.getByText(/^You wagered/).waitFor();
    const receiver = Wallet.createRandom().address;
    const [, promised] = await withdraw(ada, receiver);
    const began = performance.now();
    await ada.getByText("Paid", { exact: true }).waitFor(SLOW);
    console.log(`      from "Withdraw" to coins on layer 1: ${Math.round((performance.now() - began) / 1_000)} s`);
    await expectAccessible(ada);
    expect(await provider.getBalance(receiver)).to.equal(promised);
    for (const person of people) await person.leave();
  });

  it("produce a site where thirty players at one IP address can sign up, chat and play under the default rate limits [WEB-6]", async () => {
    const ca = readFileSync(`${variables.NODE_EXTRA_CA_CERTS}`, "utf8");
    const school = { origin: `https://${variables.DOMAIN}`, ca, address: "127.0.0.1" };
    const lesson = await holdLesson(school, 30, AbortSignal.timeout(START_MS));
    expect(lesson).to.deep.equal({ signedUp: 30, chatted: 30, played: 30 });
  });
});
