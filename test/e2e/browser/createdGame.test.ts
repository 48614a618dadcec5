import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Browser } from "playwright-core";
import { WebSocket } from "ws";
import type { GameStats, Player } from "../../../protocol/api/indexerApi";
import type { HostMessage, TableMessage } from "../../../protocol/game/tableProtocol";
import { serverAt } from "../../../sdk/command/studio";
import { ask as askSite } from "../../../sdk/site/server";
import { createGame, openStudio, startCommand, type Running } from "../../support/processes/studio";
import { LONG_WAIT, until } from "../../support/until";
import { picture } from "./audit";
import { SLOW, accountOf, act, button, see } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable, playOut } from "./table";

/** Rules by which a player with the game's item 1 makes the pile five stones. */
const WITH_ITEMS = `
    function startWithItems(bytes calldata, uint256[] calldata items) external pure returns (bytes memory) {
        bool isShort = OwnItems.numberOf(items[0]) == 1 || OwnItems.numberOf(items[1]) == 1;
        return _write(Table({turn: 0, stones: isShort ? 5 : STONES, late: 0}));
    }

    function _isOver(`;
const ITEM = { number: 1, name: "Shovel", line: "Five stones.", picture: "picture.png", price: "0.05", stock: 3 };
const TREASURY = Wallet.createRandom().address;

describe("SDK package: a new game from creation to payout", () => {
  let browser: Browser;
  let folder = "";
  let site = "";
  let id = "";
  let secondId = "";
  let people: readonly [Person, Person];
  const commands: Running[] = [];

  const start = (...args: string[]): Running => commands[commands.push(startCommand(folder, ...args)) - 1] as Running;
  /** Runs a command at the site to its end, and returns its exit code. */
  const finish = async (...args: string[]): Promise<number> =>
    (await once(start(...args, "--site", site).process, "exit"))[0];
  const edit = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), "utf8")));

  before(async () => {
    browser = await startBrowser();
    site = (await playground()).webApp.url;
    folder = await createGame(await openStudio(), "last-stone");
    people = [await newPerson(browser, site, "phone"), await newPerson(browser, site)];
  });

  after(async () => {
    for (const { process } of commands) process.kill();
    for (const person of people) await person.leave();
    await browser.close();
  });

  it("previews all seats side by side with the dev command, and reloads them when the rules or manifest change", async () => {
    const page = await browser.newPage();
    // Each edit waits for the compiler.
    page.setDefaultTimeout(SLOW.timeout);
    await page.goto(await start("dev", "--port", "0").said(/^Open (.*)/));
    await see(page, "Cannot read build/LastStone.json");
    edit("contracts/LastStone.sol", (text) =>
      text
        .replace("    function _isOver(", WITH_ITEMS)
        .replace("import ", 'import {OwnItems} from "cos-gamenet/contracts/game/libraries/OwnItems.sol";\nimport '),
    );
    const seat = (title: string) => page.frameLocator(`iframe[title="${title}"]`);
    await seat("Seat 1").getByRole("button", { name: "Take 3" }).click();
    for (const title of ["Seat 2", "Spectator"]) await seat(title).getByText("● 18").waitFor();
    await picture(page, "created-game");
    edit("game.json", (text) => JSON.stringify({ ...JSON.parse(text), items: [ITEM] }));
    await page.getByLabel("Item 2").selectOption("Shovel");
    await seat("Seat 1").getByText("● 5").waitFor();
    const compiled = readFileSync(join(folder, "build/LastStone.json"), "utf8");
    edit("build/LastStone.json", (text) => JSON.stringify({ ...JSON.parse(text), callGas: 100 }));
    await see(page.getByRole("alert"), /startWithItems needs \d+ gas/);
    edit("build/LastStone.json", () => compiled);
    await page.close();
  });

  it("publishes the game and its shop items, and creates no duplicates if the commands are repeated", async () => {
    for (let count = 0; count < 2; count++) {
      const published = await start("publish", "--site", site).said(/\/play\/(\d+)$/);
      id ||= published;
      expect(published).to.equal(id);
      expect(await start("items", "--site", site).said(/^item 1: (\d+) offered/)).to.equal("3");
    }
  });

  it("lets two browsers finish a game with a purchased item while a second version of the game is published", async () => {
    const [{ page: ada }, { page: bob }] = people;
    await ada.goto(`/market/${id}`);
    await button(ada, "Sign in").click();
    await button(ada, "Create account").click();
    await act(button(ada, "Buy for 0.05 BNB"));
    await bob.goto("/");
    await bob.getByRole("link", { name: /^LastStone/ }).waitFor();
    for (const page of [ada, bob]) await chooseTable(page, id);
    await ada.getByRole("radio", { name: "Shovel" }).check();
    for (const page of [ada, bob]) await pressAsPlayer(page, "Play now");
    const [first, second] = await bySeats(ada, bob);
    await boardOf(first).getByText("● 5").waitFor();
    edit("game.json", (text) => JSON.stringify({ ...JSON.parse(text), rakeBps: 500 }));
    expect(await finish("publish")).to.equal(1);
    const publishing = start("publish", "--yes", "--site", site);
    secondId = await publishing.said(/with ID (\d+)/);
    expect(await publishing.said(/\/play\/(\d+)$/)).to.equal(id);
    await first.reload();
    await playOut([first, second], /^Take/);
    await see(second, "You wagered 0.1 BNB and received 0.2 BNB.");
  });

  it("keeps the game's link, items, shop and ratings after a second version is published", async () => {
    const [{ page: ada }, { page: bob }] = people;
    expect(await start("items", "--site", site).said(/^item 1: (\d+) offered/)).to.equal("2");
    await bob.goto(`/market/${secondId}`);
    await button(bob, "Buy for 0.05 BNB").waitFor();
    for (const page of [ada, bob]) await chooseTable(page, id);
    const address = await accountOf(ada);
    await ada.getByRole("radio", { name: "Shovel" }).check();
    await picture(ada, "second-version");
    for (const page of [ada, bob]) await pressAsPlayer(page, "Play now");
    const [first, second] = await bySeats(ada, bob);
    await boardOf(first).getByText("● 5").waitFor();
    await playOut([first, second], /^Take/);
    await see(second, "You wagered 0.1 BNB and received 0.19 BNB.");
    const read = <Value>(path: string) => askSite<Value>(serverAt(site), `/api${path}`);
    await until(
      "the indexer has both results",
      async () => (await read<GameStats>(`/games/${secondId}/stats`)).tables === 2,
      SLOW,
    );
    const { ratings } = await read<Player>(`/players/${address}`);
    expect(ratings.map(({ gameId, games }) => [gameId, games])).to.deep.equal([[Number(id), 2]]);
  });

  it("reports players, tables, sales and income with the earnings command, and starts a withdrawal of the income", async () => {
    const report = start("earnings", "--site", site);
    const figures: string[] = [];
    for (const label of [
      "Players:",
      "Finished tables:",
      "Items sold: 1 for",
      "Shop sales",
      "Rake and fees",
      "Royalties",
    ]) {
      figures.push(await report.said(new RegExp(`^${label} +(\\S+)`)));
    }
    // The shop keeps 92.5% and has an opening deposit. The studio's share of the rake and the market's fee is 66.5%.
    expect(figures).to.deep.equal(["2", "2", "0.05", "0.046250001", "0.00748125", "0.0025"]);
    expect(await finish("earnings", "--to", TREASURY)).to.equal(0);
  });

  it("lets an external game client play over the SDK bridge command's WebSocket and reconnect, but refuses browser connections", async () => {
    const [{ page: ada }, { page: bob }] = people;
    const bridge = start("bridge", secondId, "--site", site);
    await ada.goto(await bridge.said(/(http\S+grant\S+)/));
    await act(button(ada, "Authorize for 1 day"));
    const url = await bridge.said(/(ws:\S+)/);
    for (const [address, options] of [
      [`${url}0`, {}],
      [url, { origin: site }],
    ] as const) {
      expect(await once(new WebSocket(address, options), "open").catch(() => "refused")).to.equal("refused");
    }
    const connect = async () => {
      const socket = new WebSocket(url);
      const messages = [] as HostMessage[];
      socket.on("message", (text) => messages.push(JSON.parse(String(text)) as HostMessage));
      await once(socket, "open");
      const next = (what: string, isWanted: (message: HostMessage) => boolean): Promise<HostMessage> =>
        until(`the host sends ${what}`, () => messages.find(isWanted), LONG_WAIT);
      const ask = (request: object, number = Math.random()): Promise<HostMessage> => {
        socket.send(JSON.stringify({ ...request, id: number }));
        return next("its response", (each) => "id" in each && each.id === number);
      };
      return { socket, next, ask };
    };
    const engine = await connect();
    expect(await engine.ask({ type: "findMatch", stake: `${10n ** 17n}` })).to.include({ error: "UNDERFUNDED" });
    const seated = engine.ask({ type: "findMatch" });
    await chooseTable(bob, id, true);
    await pressAsPlayer(bob, "Play now", false);
    await seated;
    const { seat } = (await engine.next("the table", ({ type }) => type === "table")) as TableMessage;
    await boardOf(bob).getByText("● 21").waitFor();
    if (seat === 1) await boardOf(bob).getByRole("button", { name: "Take 1" }).click();
    await engine.next("the engine's turn", (each) => each.type === "table" && each.state.startsWith(`0x0${seat}`));
    await engine.ask({ type: "play", move: "0x03", note: "0x5ec7" });
    engine.socket.terminate();
    const again = await connect();
    const resumed = await again.next("the resumed table", (each) => each.type === "table" && each.canPlay);
    expect(resumed).to.include({ note: "0x5ec7" });
    await again.ask({ type: "resign" });
    await see(bob, "You won!");
    again.socket.close();
  });

  it("pays out shop sales, rake and royalties after the challenge period, and only once", async () => {
    const { provider } = (await playground()).network.home;
    const earned = parseEther("0.046250001") + parseEther("0.00748125") + parseEther("0.0025");
    const withdraw = async (): Promise<bigint> => {
      expect(await finish("earnings", "--to", TREASURY)).to.equal(0);
      return provider.getBalance(TREASURY);
    };
    await until("the earnings are paid out", async () => (await withdraw()) >= earned, LONG_WAIT);
    expect(await withdraw()).to.equal(earned);
  });
});
