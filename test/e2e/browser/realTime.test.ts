import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { freePort } from "../../../devnet/nodes/nodes";
import { startHaproxy, type LocalProxy } from "../../../devnet/site/haproxy";
import type { Playground } from "../../../devnet/site/playground";
import type { GameResult } from "../../../protocol/api/indexerApi";
import { richestBalance } from "../../../sdk/site/playerAccount";
import { apiOf } from "../../../sdk/site/siteL2";
import { loadTokenSecret } from "../../../runtime/http/tokens";
import { loadSiteConfig } from "../../../services/supervisor/siteConfig";
import { audit, picture } from "./audit";
import { accountOf, button, confirm, link, see } from "./holder";
import {
  byClick,
  byKey,
  bySwipe,
  byTap,
  loseMatch,
  newRider,
  shownOn,
  turnOnce,
  untilRiding,
  untilShown,
  type Shown,
} from "./match";
import { pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { bySeats, chooseTable, follow, invite } from "./table";

const GAME = "light-cycles";
const BNB = 10n ** 18n;
const ANY_RESULT = /^(You won!|Bot won\.|Draw\.)$/;
/** A script after which a page cannot store a move, and so cannot post a verdict. */
const BREAK_STORAGE = `IDBObjectStore.prototype.put = () => { throw new DOMException("full", "QuotaExceededError") }, 0`;

const tableOf = (page: Page): string => /\/table\/([\w-]+)/.exec(page.url())?.[1] ?? "";

/** Starts the reverse proxy of a public site in front of the local site. */
async function startProxy({ site }: Playground): Promise<LocalProxy> {
  const port = await freePort();
  return startHaproxy({
    port,
    origin: `http://localhost:${port}`,
    tokenSecret: loadTokenSecret(loadSiteConfig(site.config).tokenSecretFile),
    webServers: [new URL(site.url).host],
    referees: [new URL(site.live).host],
    sequencers: [new URL(site.sequencer).host],
  });
}

describe("Web app: real-time matches", () => {
  let browser: Browser;
  let local: Playground;
  const people: Person[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  afterEach(() => Promise.all(people.splice(0).map((person) => person.leave())));
  after(() => browser.close());

  async function arrive(
    device: "desktop" | "phone",
    scheme?: "light" | "dark",
    origin = local.webApp.url,
  ): Promise<Page> {
    const person = await newRider(browser, origin, device, scheme);
    people.push(person);
    return person.page;
  }

  /** Expects a result card that offers nothing for which the moves would have to be recorded, and has no warning. */
  async function expectPlainResult(page: Page, title: string | RegExp): Promise<void> {
    const card = page.locator(".ending");
    await see(card, title);
    expect(await button(card, /^(Verify|Replay)$/).count()).to.equal(0);
    expect(await card.getByRole("alert").allInnerTexts()).to.deep.equal([]);
  }

  it("lets a visitor practice by keyboard without clicking the board, also after a dialog took the focus", async () => {
    const page = await arrive("desktop");
    await page.goto("/");
    await page.getByRole("link", { name: /^Light cycles/i }).click();
    await link(page, "Play a bot").click();
    await untilShown(page, "the countdown runs", () => true);
    await button(page, "Rules").click();
    await button(page, "Cancel").click();
    await turnOnce(page, byKey);
    await loseMatch(page);
    await expectPlainResult(page, ANY_RESULT);
    await audit(page, "match-practice-result");
    await button(page, "Rematch").click();
    await untilShown(page, "another match starts", ({ shares }) => shares === null);
  });

  it("lets a visitor practice by touch without scrolling the page, and then against three bots", async () => {
    const page = await arrive("phone");
    await page.goto(`/play/${GAME}?bot`);
    await turnOnce(page, bySwipe);
    expect(await page.evaluate("[scrollX, scrollY, visualViewport.scale]")).to.deep.equal([0, 0, 1]);
    await loseMatch(page);
    await expectPlainResult(page, ANY_RESULT);
    await audit(page, "match-practice-result-phone");
    await page.getByRole("radiogroup", { name: "Opponents" }).getByRole("radio", { name: "3" }).click();
    const haveBotsTurned = ({ view }: Shown): boolean =>
      view.cycles.slice(1).filter(({ turns }) => turns > 0).length === 3;
    await untilShown(page, "three bots have steered", haveBotsTurned);
    await picture(page, "match-practice-phone");
  });

  for (const [control, device, steer] of [
    ["click", "desktop", byClick],
    ["tap", "phone", byTap],
  ] as const) {
    it(`turns the cycle with a ${control} beside it`, async () => {
      const page = await arrive(device);
      await page.goto(`/play/${GAME}?bot`);
      await turnOnce(page, steer);
    });
  }

  it("plays a match of three invited players to the same result on every page", async () => {
    const host = await arrive("phone", "light");
    const invitees = [await arrive("phone"), await arrive("desktop")];
    await chooseTable(host, GAME, true);
    await host.getByRole("radiogroup", { name: "Players" }).getByRole("radio", { name: "3" }).check();
    await pressAsPlayer(host, "Invite a friend", false);
    const invitation = await host.locator("[data-invitation]").innerText();
    for (const page of invitees) await follow(page, invitation);
    for (const page of invitees) {
      await page.locator(".table[data-seat]").waitFor();
      await loseMatch(page);
    }
    await expectPlainResult(host, "You won!");
    for (const page of invitees) await expectPlainResult(page, /won\.$/);
    await audit(host, "match-three-players");
  });

  it("matches two strangers for free, rates the match, and starts a rematch at a new table", async () => {
    const ada = await arrive("phone", "light");
    const bob = await arrive("phone");
    for (const page of [ada, bob]) {
      await chooseTable(page, GAME, true);
      await pressAsPlayer(page, "Play now", false);
      if (page === bob) continue;
      await see(page, "Looking for an opponent…");
      expect(await page.locator(".bot-offer").count()).to.equal(0);
    }
    await bySeats(ada, bob);
    await loseMatch(bob);
    const first = tableOf(ada);
    await untilRiding(ada);
    expect(await ada.locator(".table-chat, [role=timer]").count()).to.equal(0);
    await picture(ada, "match-online");
    await expectPlainResult(ada, "You won!");
    await expectPlainResult(bob, /won\.$/);
    await see(ada, "This site refereed the match.");
    await ada.locator(".result-row", { hasText: "Rating" }).locator(".gain").waitFor();
    await audit(ada, "match-result");
    expect(await ada.title()).not.to.contain("Your move");

    await button(ada, "Rematch").click();
    await button(bob, /rematch$/i).click();
    for (const page of [ada, bob]) await page.waitForURL((url) => !url.pathname.endsWith(first));
    await loseMatch(ada);
    await expectPlainResult(bob, "You won!");

    const visitor = await arrive("phone");
    await visitor.goto(`/table/${first}`);
    await expectPlainResult(visitor, /won\.$/);
    await audit(visitor, "match-finished");
    const { sessionId } = (await (await visitor.request.get(`/api/results/${first}`)).json()) as GameResult;
    expect(await visitor.locator("iframe").count()).to.equal(0);
    await visitor.goto(`/explorer/sessions/${sessionId}`);
    await see(visitor, "gets 100% of the pot");
    expect(await visitor.locator("iframe").count()).to.equal(0);
    await audit(visitor, "match-explorer");
  });

  describe("with a wager, behind the reverse proxy", () => {
    let proxy: LocalProxy;

    before(async () => {
      proxy = await startProxy(local);
    });
    after(() => proxy.stop());

    /** Seats two new players at a table with a wager, which the invitee loses. Each had 1 BNB, the site's gift to a new player. */
    async function meetWithWager() {
      const host = await arrive("phone", "light", proxy.origin);
      const invitee = await arrive("phone", "dark", proxy.origin);
      await follow(invitee, await invite(host, GAME), [host]);
      await bySeats(host, invitee);
      await loseMatch(invitee);
      const api = apiOf({ origin: local.webApp.url, fetcher: fetch });
      const { stake } = (await api.session(Number.parseInt(tableOf(host))))!;
      const owners = await Promise.all([host, invitee].map(accountOf));
      expect(stake > 0n).to.equal(true);
      return { host, invitee, stake, balances: () => Promise.all(owners.map((owner) => richestBalance(api, owner))) };
    }

    it("offers the wager only by invitation, and warns before it is confirmed", async () => {
      const page = await arrive("phone", "dark", proxy.origin);
      await chooseTable(page, GAME);
      await button(page, "Invite a friend").and(page.locator(":enabled")).waitFor();
      expect(await button(page, "Play now").isEnabled()).to.equal(false);
      expect(await page.getByRole("radiogroup", { name: "Wager" }).getByRole("radio").count()).to.equal(2);
      await audit(page, "match-wager");
      await pressAsPlayer(page, "Invite a friend", false);
      await see(page.getByRole("dialog"), /a program can beat a person/);
      await audit(page, "match-wager-review");
      await confirm(page);
      await page.locator("[data-invitation]").waitFor();
      await audit(page, "match-invitation");
    });

    it("pays the winner, who reloads the page in the middle of the match", async () => {
      const { host, invitee, stake, balances } = await meetWithWager();
      const { tick = 0 } = await untilRiding(host);
      await host.reload();
      await untilShown(host, "the match continues", (shown) => shown.tick! > tick);
      await expectPlainResult(host, "You won!");
      await expectPlainResult(invitee, /won\.$/);
      for (const page of [host, invitee]) await see(page, /^You wagered/);
      expect(await balances()).to.deep.equal([BNB + stake, BNB - stake]);
      await audit(host, "match-won");
      await audit(invitee, "match-lost");
    });

    it("pays a winner who returns only after the verdict, although the loser never posts it", async () => {
      const { host, invitee, stake, balances } = await meetWithWager();
      const url = host.url();
      await invitee.evaluate(BREAK_STORAGE);
      await host.goto("about:blank");
      await see(invitee, "The result is not recorded yet");
      expect(await balances()).to.deep.equal([BNB - stake, BNB - stake]);
      await host.goto(url);
      await expectPlainResult(host, "You won!");
      await see(host, /^You wagered/);
      expect(await balances()).to.deep.equal([BNB + stake, BNB - stake]);
    });

    it("says when the wagers are refunded after the referee is killed, and gives a page without a token no board", async () => {
      const { host, invitee } = await meetWithWager();
      await untilShown(host, "the countdown runs", () => true);
      await local.site.without("live", async () => {
        await see(host, "Reconnecting to the referee…");
        await picture(host, "match-reconnecting");
      });
      for (const page of [host, invitee]) {
        await see(page, "The match cannot continue");
        await see(page, /All wagers will be refunded at \d+:\d\d/);
      }
      await audit(host, "match-lost-referee");
      await invitee.evaluate(`localStorage.language = "zh-Hans"`);
      await invitee.reload();
      await see(invitee, "对战无法继续");
      await audit(invitee, "match-lost-referee-zh");

      await host.evaluate(`delete localStorage["signed-seats"]`);
      await host.reload();
      await see(host, "You are playing on another device");
      expect(await shownOn(host)).to.equal(undefined);

      const spectator = await arrive("phone", "dark", proxy.origin);
      await spectator.goto(host.url());
      await see(spectator, "Real-time matches cannot be watched.");
      await audit(spectator, "match-spectator");
      expect([await spectator.locator("iframe").count(), await shownOn(spectator)]).to.deep.equal([0, undefined]);
    });
  });
});
