import { createSocket } from "node:dgram";
import { once } from "node:events";
import { copyFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser, Frame, Page } from "playwright-core";
import { SAMPLE_RULES } from "../../../../protocol/game/sampleRules";
import type { TableMessage } from "../../../../protocol/game/tableProtocol";
import { publish } from "../../../../sdk/command/publish";
import { withStudio } from "../../../../sdk/command/studio";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { until } from "../../../support/until";
import { SLOW, button, see } from "../../browser/holder";
import { newPerson, startBrowser } from "../../browser/person";
import { playground } from "../../browser/playground";
import { meet, turn } from "../../browser/table";

describe("Web app: a malicious game board at a table with wagers", () => {
  let browser: Browser;
  let first: Page;
  let second: Page;
  let attack = "";
  let foreign = "";
  let release: () => Promise<number>;
  /** Everything that has reached the foreign server. */
  const leaks: string[] = [];
  const server = createServer(({ url = "" }, response) => response.end(`${leaks.push(url)}`));
  const stun = createSocket("udp4").on("message", () => leaks.push("WebRTC"));
  const folder = temporaryFolder("hostile-");

  /** Returns the frame of a board once it has received its table. The page shows whose turn it is before that. */
  async function frameOf(page: Page): Promise<Frame> {
    const frame = (await (await page.locator(".board iframe").elementHandle()).contentFrame()) as Frame;
    // An evaluation fails if the board replaces the initial empty document at that moment.
    await until(
      "the board receives the table",
      () => frame.evaluate<boolean>("window.table !== undefined").catch(() => false),
      SLOW,
    );
    return frame;
  }

  /** The distinct transactions that the pages have sent, over HTTP or over a seat's WebSocket. */
  const submitted = new Set<string>();

  function recordSubmissions(page: Page): void {
    const record = (json: string): void => {
      const { submit, transactions = submit } = JSON.parse(json) as Record<string, string[] | undefined>;
      for (const transaction of transactions ?? []) submitted.add(transaction);
    };
    const isAt = (url: string, path: string): boolean => new URL(url).pathname === path;
    page.on("request", (sent) => isAt(sent.url(), "/rollup/transactions") && record(sent.postData() ?? "{}"));
    page.on("websocket", (socket) => {
      if (isAt(socket.url(), "/rollup/ws")) socket.on("framesent", ({ payload }) => record(String(payload)));
    });
  }

  before(async () => {
    server.on("upgrade", (_request, socket) => socket.destroy(void leaks.push("socket")));
    await Promise.all([once(server.listen(0, "127.0.0.1"), "listening"), once(stun.bind(0, "127.0.0.1"), "listening")]);
    foreign = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    attack = `attack("${foreign}", "127.0.0.1:${stun.address().port}")`;
    const site = (await playground()).webApp.url;
    const key = Wallet.createRandom().privateKey;
    copyFileSync(join(__dirname, "../../browser/hostileBoard.html"), join(folder, "board.html"));
    copyFileSync(join(__dirname, "../../../../sdk/template/picture.png"), join(folder, "picture.png"));
    writeFileSync(
      join(folder, "rules.json"),
      JSON.stringify({ deployedBytecode: SAMPLE_RULES.TicTacToe, callGas: 10_000 }),
    );
    const game = {
      contract: "rules.json",
      name: "<b>Hostile</b>",
      line: "Beware.",
      picture: "picture.png",
      board: "board.html",
    };
    writeFileSync(join(folder, "game.json"), JSON.stringify({ ...game, tables: [{ seats: 2, moves: 9 }] }));
    release = () => withStudio({ site, key, say: () => undefined }, (studio) => publish(studio, folder));
    browser = await startBrowser();
    const pages = [(await newPerson(browser, site)).page, (await newPerson(browser, site)).page] as const;
    pages.forEach(recordSubmissions);
    [first, second] = await meet(...pages, `${await release()}`);
    await turn(first);
  });

  after(async () => {
    await browser.close();
    server.close();
    stun.close();
  });

  it("cannot access the site's data, such as the player's passkey, or any outside server [WEBAPP-11]", async () => {
    const frame = await frameOf(first);
    expect(await frame.evaluate(attack)).to.deep.equal([]);
    const table = first.url();
    expect((await first.goto(frame.url()))?.status()).to.equal(403);
    await first.goto(table);
    await turn(first);
    expect(leaks).to.deep.equal([]);
  });

  it("cannot get anything signed except a legal move for its own player [WEBAPP-11]", async () => {
    submitted.clear();
    const ask = async (page: Page, request: object) =>
      (await frameOf(page)).evaluate(`ask(${JSON.stringify(request)})`);
    expect(await ask(first, { type: "transfer", to: 1 })).to.equal("MALFORMED");
    expect(await ask(first, { type: "play", move: `0x${"04".repeat(257)}` })).to.equal("MALFORMED");
    expect(await ask(first, { type: "play", move: "0x09" })).to.equal("ILLEGAL");
    await see(second, "Waiting for opponent");
    expect(await ask(second, { type: "play", move: "0x04", seat: 0 })).to.equal("ILLEGAL");
    await ask(first, { type: "play", move: "0x04" });
    await turn(second);
    expect(submitted.size).to.equal(1);
  });

  it("receives the players' names and the move clock", async () => {
    const frame = await frameOf(second);
    await until(
      "the second seat's clock runs",
      () => frame.evaluate<boolean>("window.table?.clock?.seats[0] === 1"),
      SLOW,
    );
    const { names, clock } = await frame.evaluate<Required<TableMessage>>("table");
    expect(names).to.deep.equal(await second.locator(".seats bdi").allInnerTexts());
    expect(clock.seats).to.deep.equal([1]);
    expect(clock.deadlineMs).to.be.closeTo(Date.now(), 2_000 * clock.moveSeconds);
  });

  it("cannot be replaced at a running table by publishing a new manifest [WEBAPP-11]", async () => {
    const before = await second.locator(".board iframe").getAttribute("src");
    writeFileSync(join(folder, "board.html"), "<p>Another board");
    await release();
    await second.reload();
    expect(await second.locator(".board iframe").getAttribute("src")).to.equal(before);
  });

  it("is closed if it navigates away, and cannot stop its player from resigning by running an infinite loop", async () => {
    await turn(second);
    await (await frameOf(second)).evaluate(`void (location.href = "http://${foreign}/navigate")`);
    await see(second, "This game tried to navigate away and was closed.");
    await (await frameOf(first)).evaluate("void setTimeout(() => { for (;;); })");
    await button(first, "Resign").click();
    await button(first, "Yes, resign").click();
    await see(second, "You won!");
    expect(leaks).to.deep.equal([]);
  });
});
