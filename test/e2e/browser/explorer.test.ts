import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, formatEther, parseEther, toQuantity } from "ethers";
import type { Browser, Page } from "playwright-core";
import { ROLES } from "../../../deploy/roles/roles";
import { ticTacToeAt, playScriptedMatch } from "../../../devnet/traffic/scriptedPlayer";
import { ACCOUNTS, type LocalChain } from "../../../devnet/network";
import type { Playground } from "../../../devnet/site/playground";
import { createLinkedToken } from "../../../devnet/tokens";
import { bridgeToken } from "../../../devnet/traffic/traffic";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { QSC } from "../../../protocol/abi/qsc";
import type { IndexedChain, IndexedEvent, Page as Rows, Replay, WholeMessage } from "../../../protocol/api/indexerApi";
import { interoperableAddress, messageIdSeq } from "../../../protocol/crosschain/message";
import { keystoreAddress } from "../../../runtime/config/keystore";
import { mined } from "../../../sdk/chain/mined";
import { WEB_APP_DIRECTORY } from "../../../services/web/webConfig";
import { ROLE_DESCRIPTIONS } from "../../../web/src/features/explorer/roleDescriptions";
import { LONG_WAIT, until } from "../../support/until";
import { SHIFT, expectAccessible, picture } from "./audit";
import { button, pay, region, see, useWallet, whileWatching } from "./holder";
import { TEXT_AFTER_PAYMENT, expectStill, watchLayout } from "./layoutShift";
import { ANIMATED, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf } from "./table";

const MARKUP = "<img src=x onerror=alert(1)>";
const RECIPIENT = `0x${"e1".repeat(20)}`;

/** Script that returns the milliseconds until a page's largest paint. */
const LARGEST_PAINT = `new Promise((resolve) =>
  new PerformanceObserver((list) => resolve(list.getEntries().at(-1).startTime)).observe({ type: "largest-contentful-paint", buffered: true }))`;
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 };
/** A lagging indexer catches up after the page has asked for its progress this many times. */
const LAGGING_POLLS = 6;

describe("Web app: explorer", () => {
  let browser: Browser;
  let site: Playground;
  let home: LocalChain;
  let remote: LocalChain;
  let person: Person;
  let page: Page;
  /** A message that arrives. */
  let arrived: string;
  let settled: IndexedEvent;
  let item: string;
  let session: string;

  const unpause = () => GATEWAY.encodeFunctionData("unpauseLane", [home.node.chainId]);
  const manager = () => remote.deployment.accessManager.connect(remote.account(ACCOUNTS.multisig));
  const sendGold = async () => (await bridgeToken(site.tokens.gold, home, remote, site.network)).sendId;
  const arrivedTitle = () => `Home → Remote #${messageIdSeq(arrived)}`;
  const status = (word: string) => page.locator(`.lead [data-word=${word}]`).waitFor();

  async function newest(name: string, fits = (_args: IndexedEvent["args"]) => true): Promise<IndexedEvent> {
    const find = async (): Promise<IndexedEvent | undefined> => {
      const { rows } = (await (await fetch(`${site.webApp.url}/api/events?name=${name}`)).json()) as Rows<IndexedEvent>;
      return rows.find(({ args }) => fits(args));
    };
    return until(`the indexer has the ${name} event`, find, LONG_WAIT);
  }

  /** Defines an item, and makes a move on layer 1. */
  async function playOnLayer1(): Promise<void> {
    const { engine, assets, registry } = home.deployment.games!;
    const bob = home.account(ACCOUNTS.bob);
    const other = home.account(ACCOUNTS.guardian);
    const terms = {
      setup: "0x",
      players: 2,
      token: ZeroAddress,
      stake: 0,
      moveSeconds: 7_200,
      lifeSeconds: 720_000,
      invited: [],
    };
    const ticTacToe = await ticTacToeAt(site.webApp.url);
    await mined(engine.connect(bob).createGame(ticTacToe, terms));
    session = `${await engine.sessionCount()}`;
    await mined(engine.connect(other).joinGame(session));
    await mined(engine.connect(bob).playGame(session, "0x04", { gasLimit: 3_000_000 }));
    await mined(registry.connect(bob).registerGame((await registry.gameOf(ticTacToe)).rules, 0, 100_000, "", 0));
    const params = {
      kind: 1,
      unique: false,
      bound: false,
      cap: 10,
      royaltyReceiver: ZeroAddress,
      royaltyBps: 0,
      uri: MARKUP,
    };
    const game = await registry.gameCount();
    await mined(assets.connect(bob).defineItem(game, params));
    item = String((await newest("ItemDefined", ({ itemId }) => BigInt(`${itemId}`) >> 192n === game)).args.itemId);
  }

  /** Runs a proof; returns its verdict, and the gzipped kilobytes of script that it loaded. */
  async function prove(label: string) {
    const started = page.waitForEvent("worker");
    await button(page, label).click();
    const script = readFileSync(join(WEB_APP_DIRECTORY, new URL((await started).url()).pathname));
    const outcome = page.locator("[data-verdict]");
    const text = await outcome.innerText();
    const ms = await outcome.getAttribute("data-ms");
    const kB = gzipSync(script, { level: 9 }).length / 1_024;
    console.log(`      ${label}: ${ms} ms, ${kB.toFixed(1)} kB`);
    return { text, kB };
  }

  async function help(remedy: string, label: string): Promise<void> {
    await button(page, remedy).click();
    await pay(button(page, label));
  }

  /** Makes the indexer repeat its current responses for its progress and for a message, until it catches up. */
  async function delayIndexer(messageId: string): Promise<void> {
    let polls = 0;
    for (const path of ["/api/chains", `/api/messages/${messageId}`]) {
      const json: unknown = await (await page.request.get(path)).json();
      await page.route(`**${path}`, (route) => {
        if (path === "/api/chains") polls++;
        return polls > LAGGING_POLLS ? route.continue() : route.fulfill({ json });
      });
    }
  }

  before(async () => {
    browser = await startBrowser();
    site = await playground();
    ({ home, remote } = site.network);
    // Its delay passes during the first tests.
    await mined(manager().schedule(remote.deployment.gateway, unpause(), 0));
    arrived = await sendGold();
    // The lobby gives players ten seconds to sit down, so nothing else keeps this process busy meanwhile.
    const guests = await playScriptedMatch(site.webApp.url);
    await Promise.all([playOnLayer1(), createLinkedToken(site.network, "MARK", MARKUP)]);
    for (let count = 0; count < 5; count++) await sendGold();
    settled = await newest("SessionSettle", ({ seats }) => (seats as string[]).some((seat) => guests.includes(seat)));
    await newest("ExchangeReceived", ({ receiveId }) => receiveId === arrived);
    await bridgeToken(site.tokens.gold, remote, home, site.network);
  });
  beforeEach(async () => {
    person = await newPerson(browser, site.webApp.url);
    page = person.page;
  });
  afterEach(() => person.leave());
  after(() => browser.close());

  it("loads on a slow phone with at most 42 kB of script, 170 kB in total and 32 requests", async () => {
    const phone = await newPerson(browser, site.webApp.url, "phone");
    const session = await phone.context.newCDPSession(phone.page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    await session.send("Network.emulateNetworkConditions", SLOW_NETWORK);
    // By address: a poll that repeats counts once.
    const loaded = new Map<string, Promise<number>>();
    phone.page.on("requestfinished", (request) =>
      loaded.set(
        request.url(),
        request.sizes().then(({ responseBodySize }) => responseBodySize / 1_024),
      ),
    );
    await phone.page.goto("/explorer");
    await see(phone.page, arrivedTitle());
    await phone.page.evaluate("document.fonts.ready");
    const weight = async (pattern: RegExp): Promise<number> =>
      (await Promise.all([...loaded].flatMap(([url, kB]) => (pattern.test(url) ? [kB] : [])))).reduce(
        (sum, kB) => sum + kB,
      );
    const script = await weight(/\.js$/);
    const all = await weight(/./);
    const ms = await phone.page.evaluate<number>(LARGEST_PAINT);
    console.log(
      `      ${all.toFixed(1)} kB in ${loaded.size} requests, of it script ${script.toFixed(1)}; largest paint after ${ms.toFixed(0)} ms`,
    );
    expect(script).to.be.within(1, 42);
    expect(all).to.be.at.most(170);
    expect(loaded.size).to.be.at.most(32);
    await phone.leave();
  });

  it("verifies a cross-chain message in the browser with at most 80 kB of script, and detects tampered indexer data", async () => {
    await page.goto(`/explorer/messages/${arrived}`);
    await see(page, "the deliverer earned");
    const { text, kB } = await prove("Verify");
    expect(text).to.match(/^Partly verified/);
    await see(page, "that the server reports");
    await picture(page, "proof-desktop");
    await expectAccessible(page);
    await page.route(`**/api/messages/${arrived}`, async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), gasLimit: 1 } }),
    );
    await page.reload();
    expect((await prove("Verify")).text).to.match(/^Verification failed/);
    await see(page, "that the server reported earlier");
    await page.unrouteAll({ behavior: "ignoreErrors" });
    expect(kB).to.be.at.most(80);
  });

  it('shows "not found" if the indexer returns a different message or batch than the URL specifies', async () => {
    for (const [kind, other] of [
      ["messages", arrived],
      ["batches", settled.block],
    ]) {
      const json: unknown = await (await page.request.get(`/api/${kind}/${other}`)).json();
      await page.route(`**/api/${kind}/${ZeroHash}`, (route) => route.fulfill({ json }));
      await page.goto(`/explorer/${kind}/${ZeroHash}`);
      expect(await page.getByRole("heading", { level: 1 }).innerText()).to.match(/^No (message|batch) found/);
    }
  });

  it("replays L1 and L2 games move by move, re-executes a batch in the browser, and detects tampered batch data", async () => {
    for (const id of [session, settled.args.sessionId]) {
      await page.goto(`/explorer/sessions/${id}`);
      const moves = Number(await page.getByRole("slider").inputValue());
      const marks = boardOf(page).locator(".mark");
      await marks.nth(moves - 1).waitFor();
      expect(await marks.count()).to.equal(moves);
      await button(page, "Previous step").click();
      await see(page, `${moves - 1}/${moves}`);
      await marks.nth(moves - 1).waitFor({ state: "detached" });
    }
    await page
      .getByRole("link", { name: /layer 2, batch/ })
      .first()
      .click();
    const { text, kB } = await prove("Re-execute this batch");
    expect(text).to.match(/^Partly verified/);
    await button(page, "Both hashes match").click();
    await see(page, "Verified: your browser computed the same state");
    expect(kB).to.be.at.most(160);
    await page.route("**/api/batches/*/replay", async (route) => {
      const json = (await (await route.fetch()).json()) as Replay;
      await route.fulfill({ json: { ...json, leaves: json.leaves.slice(1) } });
    });
    await page.reload();
    expect((await prove("Re-execute this batch")).text).to.match(/^Verification failed/);
  });

  for (const device of ["desktop", "phone"] as const) {
    it(`renders every page on a ${device} accessibly, without layout shifts or overflow, and with HTML in names escaped`, async () => {
      const visitor = await newPerson(browser, site.webApp.url, device);
      const webApp = {
        "": arrivedTitle(),
        [`/messages/${arrived}`]: "by 3 of 4",
        "/batches": /^Batch \d/,
        [`/batches/${settled.block}`]: "The pot of table",
        [`/transactions/${settled.transaction}`]: "Transaction on layer 2",
        [`/sessions/${settled.args.sessionId}`]: "% of the pot",
        [`/addresses/${await home.account(ACCOUNTS.operators).getAddress()}`]: "Core node",
        [`/items/${item}`]: MARKUP,
        "/tokens": MARKUP,
        "/validators": "100 BNB",
        "/roles": "with a delay of",
        "/api": "/api/lanes",
        "/operations": "has paused FROST on remote",
      };
      const faults: string[] = [];
      await visitor.page.emulateMedia(ANIMATED);
      for (const [path, text] of Object.entries(webApp)) {
        expect((await visitor.page.goto(`/explorer${path}`))?.status()).to.equal(200);
        await see(visitor.page, text);
        await expectAccessible(visitor.page).catch((error: { actual: string[] }) =>
          faults.push(`${path} ${error.actual}`),
        );
        const shift = await visitor.page.evaluate<number>(SHIFT);
        if (shift > 0.02) faults.push(`${path} shifts by ${shift}`);
        if (
          (await visitor.page.evaluate(() => document.documentElement.scrollWidth)) > visitor.page.viewportSize()!.width
        ) {
          faults.push(`${path} is too wide`);
        }
        await picture(visitor.page, `${path.split("/")[1] ?? "lanes"}-${device}`);
      }
      await visitor.leave();
      expect(faults).to.deep.equal([]);
      expect(ROLE_DESCRIPTIONS).to.include.keys(ROLES.map(({ name }) => name));
    });
  }

  it("starts a message verification by keyboard at 200% zoom with reduced motion", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 640, height: 450 });
    await page.goto(`/explorer/messages/${arrived}`);
    await button(page, "Verify").waitFor();
    const isFocused = () => page.evaluate(() => document.activeElement?.textContent === "Verify");
    for (let presses = 0; presses < 40 && !(await isFocused()); presses++) await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await see(page, "Trust assumptions");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).to.be.at.most(640);
  });

  it("searches by keyboard for messages, transactions, games, items and addresses, and reports if nothing is found", async () => {
    const [player] = settled.args.seats as [string];
    await page.goto("/explorer");
    await see(page, "Cross-chain messages");
    const cases = {
      [arrived]: /^Message \d+ from Home/,
      [settled.transaction]: /^Transaction on/,
      [String(settled.args.sessionId)]: /^Game on/,
      [item]: /^Item 1 of/,
      [ZeroHash]: /^No result found/,
      rollupvault: /^RollupVault on Home/,
      [settled.transaction.slice(2).toUpperCase()]: /^Transaction on/,
      [await home.account(ACCOUNTS.operators).getAddress()]: /^Validator/,
      [player]: /^Address/,
    };
    for (const [text, name] of Object.entries(cases)) {
      await page.keyboard.press("/");
      await page.keyboard.insertText(text);
      await page.keyboard.press("Enter");
      await page.getByRole("heading", { name }).waitFor();
    }
    await region(page, "On layer 2")
      .getByRole("link", { name: /^Balance/ })
      .click();
    await page.getByRole("heading", { name: /^Balance \d+ on layer 2/ }).waitFor();
    await page.goto(`/explorer/tables/${settled.args.session}`);
    await see(page, /^Table \d+ was opened/);
    const { sent, delivered } = await (await page.request.get(`/api/messages/${arrived}`)).json();
    for (const { transaction } of [sent, delivered]) {
      await page.goto(`/explorer/transactions/${transaction}`);
      await region(page, "Messages").locator(`a[href$="${arrived}"]`).waitFor();
    }
    await page.goto(`/explorer/messages/${ZeroHash}`);
    await see(page, "No message found");
    expect((await page.goto("/explorer/nothing"))?.status()).to.equal(404);
    expect(await (await page.request.get("/openapi.json")).json()).to.have.property("openapi");
  });

  it("suggests search results while typing, labels rollup data that is not posted to L1 yet, and runs requests from the API page", async () => {
    const [player] = settled.args.seats as [string];
    await page.goto("/explorer/api");
    await page.getByText("/api/chains", { exact: true }).click();
    await button(page, "Try it").click();
    await see(page.locator("pre"), '"chainId": 31337');
    for (const [text, name] of [
      ["batch 1", "Batch 1"],
      ["BNB", "RollupVault"],
      ["tic-tac", "Tic-tac-toe"],
      [player.slice(0, 8), player],
    ] as const) {
      await page.getByRole("searchbox").fill(text);
      await page.getByRole("search").getByRole("link", { name }).waitFor();
    }
    await page.route("**/api/leaves/*", (route) => route.fulfill({ status: 404, json: { error: "UNKNOWN" } }));
    await page.goto("/explorer/leaves/1");
    await page.getByRole("heading", { name: "Not posted yet" }).waitFor();
  });

  it("restores the scroll position when the user navigates back", async () => {
    await page.setViewportSize({ width: 1_280, height: 300 });
    await page.goto("/explorer");
    const last = page.locator("tbody tr:last-child a").first();
    await last.scrollIntoViewIfNeeded();
    const position = await page.evaluate<number>("scrollY");
    await last.click();
    await page.getByRole("heading", { name: /^Message \d+/ }).waitFor();
    await page.goBack();
    await page.waitForFunction((wanted) => wanted > 300 && Math.abs(scrollY - wanted) < 50, position);
  });

  it('keeps a lane filter in the URL, adds new messages only after "Show newer" while scrolled down, and exports them as CSV', async () => {
    await page.goto("/explorer");
    await page.getByRole("link", { name: "Home → Remote", exact: true }).click();
    await page.reload();
    const top = page.locator("tbody a").first();
    const before = await top.innerText();
    expect(before).to.match(/^Home → Remote/);
    await page.setViewportSize({ width: 1_280, height: 300 });
    await page.locator("footer").scrollIntoViewIfNeeded();
    await page.evaluate(
      `new Promise((onopen) => Object.assign(new EventSource("/api/stream"), { onopen, onmessage: ({ data }) => (window.streamed += data) }))`,
    );
    const id = await sendGold();
    await whileWatching(page, button(page, "Show newer").waitFor());
    expect(await top.innerText()).to.equal(before);
    await button(page, "Show newer").click();
    await whileWatching(page, page.locator(`tbody a[href$="${id}"]`).waitFor());
    await page.waitForFunction((wanted) => String(Reflect.get(window, "streamed")).includes(wanted), id);
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("link", { name: /^CSV/ }).click(),
    ]);
    expect(readFileSync(await download.path(), "utf8")).to.contain(id);
  });

  it("shows cached data with its age while the indexer is rate-limited or down, and recovers afterward", async () => {
    await page.goto("/explorer/tokens");
    await see(page, "locked on Home");
    await page.waitForTimeout(600);
    await page.route("**/api/**", (route) => route.fulfill({ status: 429, json: { error: "RATE_LIMITED" } }));
    await page.evaluate("dispatchEvent(new Event('visibilitychange'))");
    await see(page, /The indexer is busy. Last updated \d+ seconds? ago/);
    await site.site.without("indexer", async () => {
      await page.unrouteAll();
      await see(page, /The indexer is unavailable. Last updated/);
      expect(new Set(await page.locator(".card .badge").allInnerTexts())).to.deep.equal(new Set(["balanced"]));
    });
    await page.getByText("The indexer is unavailable. Last updated").waitFor({ state: "hidden" });
  });

  it("lets a user retry a failed message on the remote chain, and shows the result before the progress sheet closes [WEBAPP-25]", async () => {
    const recipient = interoperableAddress(BigInt(remote.node.chainId), RECIPIENT);
    const gateway = home.deployment.gateway.connect(home.account(ACCOUNTS.alice));
    const value = await gateway.quote(remote.node.chainId, 0, await gateway.DEFAULT_GAS_LIMIT());
    const { logs } = await mined(gateway.sendMessage(recipient, "0x", [], { value }));
    const id = logs.at(-1)!.topics[1]!;
    await useWallet(page);
    await page.goto(`/explorer/messages/${id}`);
    await status("failed");
    await see(page, "The recipient has no code on the target chain.");
    await page.locator("summary", { hasText: "Next command" }).click();
    await see(page, `qcp:retry --network custom --source localhost --id ${id}`);
    // Code that returns the selector, as a recipient must.
    await remote.node.rpc("hardhat_setCode", [
      RECIPIENT,
      `0x63${QSC.getFunction("receiveMessage").selector.slice(2)}60e01b5f5260205ff3`,
    ]);
    await button(page, "Retry message").click();
    await button(page, "Retry").waitFor();
    await delayIndexer(id);
    const [text] = await Promise.all([page.evaluate<string>(TEXT_AFTER_PAYMENT), pay(button(page, "Retry"))]);
    expect(text).to.contain("Retried");
    await status("retried");
  });

  for (const device of ["desktop", "phone"] as const) {
    it(`keeps a message's page still on a ${device} when its acknowledgment arrives [WEBAPP-25]`, async () => {
      const visitor = await newPerson(browser, site.webApp.url, device);
      await visitor.page.goto(`/explorer/messages/${arrived}`);
      await see(visitor.page, "the deliverer earned");
      expect(await region(visitor.page, "Complete").count()).to.equal(0);
      const message = (await (await page.request.get(`/api/messages/${arrived}`)).json()) as WholeMessage;
      let json = { ...message, acknowledged: undefined } as WholeMessage;
      await visitor.page.route(`**/api/messages/${arrived}`, (route) => route.fulfill({ json }));
      await visitor.page.reload();
      await see(visitor.page, "by 3 of 4");
      await region(visitor.page, "Waiting for acknowledgment").scrollIntoViewIfNeeded();
      const readShifts = await watchLayout(visitor.page);
      json = message;
      await see(visitor.page, "the deliverer earned");
      expectStill(await readShifts(), "after the acknowledgment");
      await see(region(visitor.page, "Complete"), "needs no further action");
      await picture(visitor.page, `complete-${device}`);
      await visitor.leave();
    });
  }

  it("explains that a message waits on a paused lane, and lets a user top up its fee, deliver it and reclaim the tokens", async () => {
    const { gateway } = remote.deployment;
    const senders = await Promise.all(
      site.network.relayers.map(({ directory }) => keystoreAddress(join(directory, "sender.json"))),
    );
    const fundRelayers = (coins: string) =>
      Promise.all(
        senders.map((sender) => remote.node.rpc("hardhat_setBalance", [sender, toQuantity(parseEther(coins))])),
      );
    const account = await useWallet(page);
    const alice = home.account(ACCOUNTS.alice);
    // A lying index names another gateway, and builds a delivery that pays another account.
    await page.route("**/api/chains", async (route) => {
      const chains = (await (await fetch(route.request().url())).json()) as IndexedChain[];
      await route.fulfill({ json: chains.map((chain) => ({ ...chain, contracts: { Gateway: RECIPIENT } })) });
    });
    await page.route("**/delivery?payout=*", (route) =>
      route.continue({
        url: route
          .request()
          .url()
          .replace(/payout=.*/, `payout=${RECIPIENT}`),
      }),
    );
    const held = await site.tokens.frost.home.balanceOf(alice);
    const toppedUpFee = (await site.tokens.frost.home.qcpFee(remote.node.chainId)) + parseEther("0.0001");
    await mined(gateway.connect(remote.account(ACCOUNTS.guardian)).pauseLane(home.node.chainId));
    try {
      await page.goto(
        `/explorer/messages/${(await bridgeToken(site.tokens.frost, home, remote, site.network)).sendId}`,
      );
      await see(page, "The lane is paused on Remote");
      await whileWatching(
        page,
        see(page.getByRole("complementary", { name: "Halted" }), "The lane between home and remote is paused"),
      );
      await picture(page, "paused-desktop");
      await help("Increase fee", "Top up");
      await see(region(page, "Content"), `${formatEther(toppedUpFee)} BNB`);
      await expectAccessible(page);
      // Relayers go on signing, and cannot deliver.
      await fundRelayers("0");
    } finally {
      const from = Number((await newest("OperationScheduled")).args.schedule);
      const isDue = async (): Promise<boolean> => (await remote.provider.getBlock("latest"))!.timestamp >= from;
      await until("the scheduled operation is due", isDue, LONG_WAIT);
      await mined(manager().execute(gateway, unpause()));
    }
    try {
      await help("Deliver manually", "Deliver");
      await status("failed");
    } finally {
      await fundRelayers("100");
    }
    await help("Reclaim tokens", "Reclaim");
    await status("reclaimed");
    await page.unrouteAll({ behavior: "ignoreErrors" });
    expect(await site.tokens.frost.home.balanceOf(alice)).to.equal(held);
    expect(await home.deployment.gateway.owed(account, ZeroAddress)).to.equal(toppedUpFee);
  });
});
