import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import type { GameResult, Player } from "../../../protocol/api/indexerApi";
import { isGuest } from "../../../protocol/layer2/guest";
import { apiOf } from "../../../sdk/site/siteL2";
import { requestFunds } from "../../../sdk/site/sponsor";
import { until } from "../../support/until";
import { audit } from "./audit";
import { SLOW, accountOf, button, link, see } from "./holder";
import { loseMatch, newRider, untilRiding } from "./match";
import { pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { bySeats, invite, mark, turn } from "./table";

/** A script that reports each tap in a page or its board, and each sheet or passkey prompt that the page opens. */
const REPORT = `addEventListener("pointerdown", () => report("tap"), true);
for (const [owner, name] of [
  [HTMLDialogElement.prototype, "showModal"],
  [navigator.credentials, "create"],
  [navigator.credentials, "get"],
]) {
  const original = owner?.[name];
  if (original) owner[name] = function (...args) {
    report("prompt");
    return original.apply(this, args);
  };
}`;
/** A script that lists the names of the secrets that a browser stores. */
const SECRETS = `new Promise((resolve) => {
  indexedDB.open("cos-gamenet").onsuccess = ({ target }) => {
    target.result.transaction("secrets").objectStore("secrets").getAllKeys().onsuccess = (event) => resolve(event.target.result);
  };
})`;

const guestOf = (page: Page): Promise<string> => page.evaluate("localStorage.guest");
const tableOf = (page: Page): string => /\/table\/([\w-]+)/.exec(page.url())?.[1] ?? "";

describe("Web app: playing as a guest", () => {
  let browser: Browser;
  let local: Playground;
  let host: Page;
  let friend: Page;
  let events: string[];
  let people: readonly Person[];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  beforeEach(async () => {
    const sender = await newRider(browser, local.webApp.url, "phone");
    const visitor = await newRider(browser, local.webApp.url, "phone");
    people = [sender, visitor];
    host = sender.page;
    friend = visitor.page;
    events = [];
    await visitor.context.exposeFunction("report", (event: string) => void events.push(event));
    await visitor.context.addInitScript(REPORT);
  });
  afterEach(() => Promise.all(people.map((person) => person.leave())));
  after(() => browser.close());

  const server = () => ({ origin: local.webApp.url, fetcher: fetch });
  const api = () => apiOf(server());
  const read = async <Value>(path: string): Promise<Value> => (await host.request.get(path)).json();

  /** Sends the invitation that a game's page offers by default, and opens its link in the friend's browser. */
  async function openFreeInvitation(game: string): Promise<void> {
    await host.goto(`/play/${game}`);
    await pressAsPlayer(host, "Invite a friend", false);
    await see(host, "Your friend needs no account.");
    await friend.goto(await host.locator("[data-invitation]").innerText());
    await button(friend, "Play as guest").waitFor();
  }

  async function expectRetired(guest: string, key: string): Promise<void> {
    await until("the browser has forgotten its guest", async () => (await guestOf(friend)) === undefined, SLOW);
    expect((await api().accountsOfKey(key)).leaves).to.deep.equal([]);
    expect(await friend.evaluate<string[]>(SECRETS)).not.to.satisfy((names: string[]) =>
      names.some((name) => name.startsWith("game-key:") && name.endsWith(guest)),
    );
  }

  /** Returns the address of a guest's session key. */
  async function keyOf(guest: string): Promise<string> {
    const [account] = await api().accountsOf(guest);
    expect(isGuest(account!)).to.equal(true);
    return account!.keys[1]!.address;
  }

  it("makes a first move in two taps without a prompt, returns to the table from another page, plays a rematch, earns nothing, and signs up [GUEST-2, GUEST-3]", async () => {
    await openFreeInvitation("tic-tac-toe");
    await audit(host, "guest-share");
    await audit(friend, "guest-invitation");
    await button(friend, "Play as guest").click();
    const [first, second] = await bySeats(host, friend);
    await mark(first, 0);
    await mark(second, 3);
    await turn(first);
    expect(events).to.deep.equal(["tap", "tap"]);
    await see(host.locator(".table"), /^Guest$/);
    await audit(friend, "guest-table");

    await friend.goto("/");
    await link(friend, "Return to game").click();
    await mark(first, 1);
    await mark(second, 4);
    await mark(first, 2);
    await see(first, /^You won/);
    await see(host, "Games with a guest do not count toward ratings or quests.");
    await see(friend, "You played as a guest");
    for (const page of [host, friend]) expect(await page.locator(".ending").innerText()).not.to.match(/Rating|Quest/);
    await audit(host, "guest-result-host");
    await audit(friend, "guest-result");

    const table = tableOf(host);
    for (const page of [friend, host]) await button(page, /^(Accept rematch|Rematch)$/).click();
    for (const page of [friend, host]) await page.waitForURL(() => tableOf(page) !== table);
    await mark(second, 4);
    await turn(first);
    await button(host, "Resign").click();
    await button(host, "Yes, resign").click();
    await see(friend, /^You won/);
    expect(events).not.to.include("prompt");

    const guest = await guestOf(friend);
    const key = await keyOf(guest);
    await button(friend, "Rematch").waitFor();
    await button(friend, "Sign up").click();
    await button(friend, "Save with a passkey").click();
    await see(friend.locator(".ending"), "Your account is ready.");
    await expectRetired(guest, key);
    expect(events).to.include("prompt");
    expect(await button(friend, "Rematch").count()).to.equal(0);
    await audit(friend, "guest-signed-up");

    for (const path of [table, tableOf(host)].map((name) => `/api/results/${name}`)) {
      await until("the indexer has the result", async () => (await host.request.get(path)).ok(), SLOW);
      expect((await read<GameResult>(path)).ratings).to.equal(undefined);
    }
    for (const owner of [guest, (await accountOf(host)).toLowerCase()]) {
      expect((await read<Player>(`/api/players/${owner}`)).ratings).to.deep.equal([]);
    }
  });

  it("plays a real-time match as a guest, also after a reload", async () => {
    await openFreeInvitation("light-cycles");
    await button(friend, "Play as guest").click();
    await Promise.all([host, friend].map(untilRiding));
    expect(events).to.deep.equal(["tap"]);
    await friend.reload();
    await loseMatch(friend);
    await untilRiding(friend);
    await see(friend, "You played as a guest");
    await see(host, /^You won/);
    expect(events).not.to.include("prompt");
    await friend.evaluate(`localStorage.language = "zh-Hans"`);
    await friend.reload();
    await see(friend, "你以游客身份完成了本局");
    await audit(friend, "guest-result-zh");
  });

  it("frees the seat of a waiting guest who signs up, so that the new account can take it [GUEST-3]", async () => {
    await openFreeInvitation("tic-tac-toe");
    await requestFunds(server(), await accountOf(host));
    await host.goto("/wallet/send");
    await button(friend, "Play as guest").click();
    await button(friend, "You are ready").waitFor();
    await friend.reload();
    await button(friend, "You are ready").waitFor();
    await audit(friend, "guest-waiting");
    const guest = await guestOf(friend);
    const key = await keyOf(guest);

    await host.getByLabel(/^Recipient/).fill(guest);
    await host.getByLabel(/^Amount/).fill("0.001");
    await host.locator("form .primary").click();
    await see(host, "That address is a guest’s, and cannot receive funds.");
    await audit(host, "guest-send");

    await pressAsPlayer(friend, "Sign in", false);
    await expectRetired(guest, key);
    await button(friend, "Join game").click();
    await button(friend, "You are ready").waitFor();
  });

  it("tells a visitor that an invitation with a wager needs an account [GUEST-1]", async () => {
    await friend.goto(await invite(host, "heist"));
    await see(host, "Your friend needs an account");
    await see(friend, "This game has a wager, so you need an account.");
    expect(await button(friend, "Play as guest").count()).to.equal(0);
    await audit(friend, "guest-wager");
    await button(friend, "Join game").click();
    await button(friend, "Create account").waitFor();
    await friend.evaluate(`localStorage.language = "zh-Hans"`);
    await friend.reload();
    await see(friend, "本局有赌注，因此需要账户。");
    await audit(friend, "guest-wager-zh");
  });
});
