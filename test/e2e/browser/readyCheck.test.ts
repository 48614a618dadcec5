import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Invitation } from "../../../protocol/api/invitations";
import { audit } from "./audit";
import { button, see, whileWatching } from "./holder";
import { expectStill, watchLayout } from "./layoutShift";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { bySeats, chooseTable, follow, invite } from "./table";

const READY = "I’m ready";

/** Waits until every page lists the host and the guest in these states. */
async function seeCheck(pages: readonly Page[], states: readonly ("Ready" | "Not ready")[]): Promise<void> {
  for (const page of pages) {
    const rows = page.getByRole("list", { name: "Players" }).getByRole("listitem");
    for (const [at, state] of states.entries()) await rows.nth(at).getByText(state, { exact: true }).waitFor();
  }
}

/** Switches to another tab or back. A headless browser reports every page as visible, so this imitates the switch. */
const setHidden = (page: Page, isHidden: boolean): Promise<unknown> =>
  page.evaluate(`{
    Object.defineProperty(document, "hidden", { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }`);

async function resign(page: Page): Promise<void> {
  await button(page, "Resign").click();
  await button(page, "Yes, resign").click();
  await page.locator(".ending").waitFor();
}

describe("Web app: an invitation's ready check", () => {
  let browser: Browser;
  let ada: Person;
  let bob: Person;
  let pages: readonly Page[];
  /** While this is true, the network loses the lobby's requests to open a table. */
  let isLossy = false;

  before(async () => {
    const [started, { webApp }] = await Promise.all([startBrowser(), playground()]);
    browser = started;
    ada = await newPerson(browser, webApp.url, "phone", "prf", "light");
    bob = await newPerson(browser, webApp.url, "phone");
    pages = [ada.page, bob.page];
    for (const page of pages) {
      await page.routeWebSocket(/\/lobby/, (socket) => {
        socket.connectToServer().onMessage((message) => {
          if (!isLossy || !message.includes('"type":"open"')) socket.send(message);
        });
      });
    }
  });

  after(() => Promise.all([ada.leave(), bob.leave()]).finally(() => browser.close()));

  it("shows both players the same state after a reload, a hidden tab and a failed start, and needs one tap to be ready [INVITE-7]", async () => {
    const link = await invite(ada.page, "tic-tac-toe");
    await ada.page.reload();
    await follow(bob.page, link);
    const check = async (): Promise<void> => {
      await seeCheck(pages, ["Not ready", "Ready"]);
      await see(ada.page, "Waiting for you to be ready…");
      await see(bob.page, /^Waiting for (?!you).+ to be ready…$/);
      await audit(ada.page, "ready-awaited");
      await audit(bob.page, "ready-waiting");

      await bob.page.reload();
      await seeCheck(pages, ["Not ready", "Not ready"]);
      for (const page of pages) await see(page, "Waiting for 2 players to be ready…");
      const shifts = await watchLayout(bob.page);
      await button(bob.page, READY).click();
      await seeCheck(pages, ["Not ready", "Ready"]);

      await setHidden(bob.page, true);
      await seeCheck(pages, ["Not ready", "Not ready"]);
      await setHidden(bob.page, false);
      await seeCheck(pages, ["Not ready", "Ready"]);

      isLossy = true;
      await button(ada.page, READY).click();
      for (const page of pages) await see(page, "The game did not start, because not every player could be seated.");
      isLossy = false;
      await audit(bob.page, "ready-failed");
      expectStill(await shifts(), "during the ready check");
    };
    await whileWatching(ada.page, whileWatching(bob.page, check()));

    // The lobby has drawn the player who failed to open the table.
    const isHostReady = await ada.page.locator("[data-ready]").first().getAttribute("data-ready");
    await seeCheck(pages, isHostReady === "true" ? ["Ready", "Not ready"] : ["Not ready", "Ready"]);
    await button(isHostReady === "true" ? bob.page : ada.page, READY).click();
    await resign((await bySeats(ada.page, bob.page))[0]);
  });

  it("shows a review again if the site reports another wager than the player has reviewed [WEBAPP-5]", async () => {
    const higher = (await invite(ada.page, "tic-tac-toe")).split("/").at(-1);
    const [{ settings }]: [Invitation] = await (await ada.page.request.get(`/invitations?ids=${higher}`)).json();
    await chooseTable(ada.page, "tic-tac-toe");
    await ada.page.getByRole("radiogroup", { name: "Wager" }).getByRole("radio").nth(1).check();
    await pressAsPlayer(ada.page, "Invite a friend");
    const link = await ada.page.locator("[data-invitation]").innerText();
    await ada.page.goto("about:blank");
    await follow(bob.page, link);
    await button(bob.page, "You are ready").waitFor();
    await bob.page.route(/\/invitations\?/, async (route) => {
      const found: readonly Invitation[] = await (await route.fetch()).json();
      await route.fulfill({ json: found.map((each) => ({ ...each, settings })) });
    });
    await bob.page.reload();
    await button(bob.page, READY).click();
    await see(bob.page.getByRole("dialog"), "Play for 0.1 BNB");
    await bob.page.unrouteAll({ behavior: "ignoreErrors" });
  });

  it("starts a free game without a tap when its host opens the page again", async () => {
    await chooseTable(ada.page, "tic-tac-toe", true);
    await pressAsPlayer(ada.page, "Invite a friend", false);
    const link = await ada.page.locator("[data-invitation]").innerText();
    await ada.page.goto("about:blank");
    await follow(bob.page, link);
    await seeCheck([bob.page], ["Not ready", "Ready"]);
    await bob.page.evaluate('localStorage.language = "zh-Hans"');
    await bob.page.reload();
    await bob.page.locator('[data-ready="true"]').waitFor();
    await audit(bob.page, "ready-zh");
    await ada.page.goto(link);
    await bySeats(ada.page, bob.page);
    await resign(ada.page);
    expect(bob.page.url()).to.equal(ada.page.url());
  });
});
