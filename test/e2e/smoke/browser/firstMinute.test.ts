import { expect } from "chai";
import type { Browser, Locator } from "playwright-core";
import type { ReadyNetwork } from "../../../../protocol/api/siteNetwork";
import type { Playground } from "../../../../devnet/site/playground";
import { audit } from "../../browser/audit";
import { beatTheBot } from "../../browser/beatTheBot";
import { button, confirm, link, region, see, useWallet } from "../../browser/holder";
import { ANIMATED, DEVICES, newPerson, pressAsPlayer, startBrowser, type Person } from "../../browser/person";
import { playground } from "../../browser/playground";
import { boardOf, chooseTable, meet } from "../../browser/table";

describe("Web app: a new visitor's first steps", () => {
  let browser: Browser;
  let local: Playground;
  let people: Person[] = [];

  async function visitor(): Promise<Person> {
    const person = await newPerson(browser, local.webApp.url, "phone");
    people.push(person);
    return person;
  }

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  afterEach(async () => {
    const leaving = people.map((person) => person.leave());
    people = [];
    await Promise.all(leaving);
  });
  after(() => browser.close());

  it("takes a visitor from the home page to a first move in two taps, with no prompt and no scrolling [WEBAPP-20]", async () => {
    const { page, passkeys } = await visitor();
    await page.emulateMedia(ANIMATED);
    /** Taps the screen where an element is. Unlike `Locator.tap`, it never scrolls the element into view. */
    const tap = async (target: Locator): Promise<void> => {
      const { x = 0, y = Infinity, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
      expect(y + height).to.be.at.most(DEVICES.phone.viewport.height);
      expect(await page.evaluate("scrollY")).to.equal(0);
      await page.touchscreen.tap(x + width / 2, y + height / 2);
    };
    await page.goto("/");
    await tap(link(page, "Play Heist now"));
    const thief = boardOf(page).getByRole("button", { name: "Send 4", disabled: false });
    await thief.waitFor();
    await see(page.locator(".seats"), "Easy bot");
    await tap(thief);
    // The bot has lost a thief only after both players have moved.
    await boardOf(page).getByRole("button", { name: "4, sent" }).waitFor();
    await boardOf(page)
      .getByRole("img", { name: /thieves left: (\d, ){5}\d$/ })
      .waitFor();
    expect(await page.evaluate("document.documentElement.scrollHeight")).to.equal(DEVICES.phone.viewport.height);
    expect([await page.locator("dialog, [data-account]").count(), await passkeys()]).to.deep.equal([0, []]);
  });

  it("asks for a player name and a passkey in one dialog after the visitor's first win", async () => {
    const [{ page, passkeys }] = await Promise.all([visitor(), local.seed("people")]);
    await page.goto("/play/tic-tac-toe?bot");
    await beatTheBot(page);
    const sheet = page.getByRole("dialog", { name: "Create your player" });
    await sheet.getByLabel("Player name").fill("not a name");
    await button(sheet, "Save with a passkey").click();
    await sheet.getByRole("alert").waitFor();
    expect(await passkeys()).to.deep.equal([]);
    const name = `winner${Date.now()}`;
    await sheet.getByLabel("Player name").fill(name);
    await audit(page, "sign-up");
    await button(sheet, "Save with a passkey").click();
    await see(page.locator(".ending"), `You play as ${name}@guest.`);
    await sheet.waitFor({ state: "detached" });
    expect(await passkeys()).to.have.lengthOf(1);
    // The board is loaded again after the sheet has closed.
    await boardOf(page).locator(".tic-tac-toe").waitFor({ state: "attached" });
    await audit(page, "first-win");
    await link(page, "Play online").click();
    await pressAsPlayer(page, "Play now", false);
    await see(page, "Looking for an opponent…");
  });

  it("shows player counts and a live game on the home page, and lists a player's running game in the inbox", async () => {
    const { page: ada } = await visitor();
    const { page: bob } = await visitor();
    const { page } = await visitor();
    const [first] = await meet(ada, bob, "rock-paper-scissors");
    await page.goto("/");
    await see(page.getByRole("link", { name: /^Rock/ }), /\d+ playing/);
    await link(page, /^Heist tournament/).waitFor();
    await audit(page, "home-live");
    await link(page, /^Live: /).click();
    await page.locator(".table .board iframe").waitFor();
    await first.goto("/");
    await link(first, /^Inbox ?1$/).click();
    await first.getByRole("heading", { name: "Inbox" }).waitFor();
    await see(first, /^Your move in Rock/);
    await audit(first, "inbox");
  });

  it('lists unclaimed land in the marketplace under "All apps", and opens the review dialog to claim a parcel', async () => {
    const { page } = await visitor();
    await useWallet(page);
    await page.goto("/inbox");
    await see(page, /^Nothing is waiting for you/);
    await link(page.getByRole("banner"), "All apps").click();
    await link(page, /^Land/).click();
    const offered = region(page, "Available to claim").getByRole("listitem").last();
    const parcel = await offered.getByRole("heading").innerText();
    await audit(page, "market-land");
    await button(offered, /^Claim for/).click();
    // The test stops at the review, because the world's tests expect this land to be unclaimed.
    await see(page.getByRole("dialog"), parcel);
    await button(page.getByRole("dialog"), "Cancel").click();
    await link(page, "Wearables").click();
    await region(page, "For sale").waitFor();
    await audit(page, "market-wearables");
  });

  it("enforces the operator's minimum age and ban on wagers, and links to the operator's terms", async () => {
    const { page } = await visitor();
    const links = { terms: "https://example.com/terms", contact: "mailto:help@example.com" };
    let wagers: ReadyNetwork["wagers"] = { enabled: true, minimumAge: 18 };
    const network = (await (await fetch(`${local.webApp.url}/network`)).json()) as ReadyNetwork;
    await page.route("**/network", (route) => route.fulfill({ json: { ...network, wagers, links } }));
    await chooseTable(page, "tic-tac-toe");
    expect(await link(page.locator("footer"), "Contact").getAttribute("href")).to.equal(links.contact);
    await pressAsPlayer(page, "Play now", false);
    const sheet = page.getByRole("dialog", { name: "Confirm your age" });
    expect(await link(sheet, "Terms").getAttribute("href")).to.equal(links.terms);
    await button(sheet, "Cancel").click();
    await button(page, "Play now").click();
    await button(sheet, "I am 18 or older").click();
    await confirm(page);
    await button(page, "Stop waiting").click();
    // The second wager goes straight to its review.
    await pressAsPlayer(page, "Play now");
    await button(page, "Stop waiting").click();

    wagers = { enabled: false };
    await page.reload();
    await page.getByRole("radio", { name: "Free" }).waitFor();
    expect(await page.getByRole("radiogroup", { name: "Wager" }).getByRole("radio").count()).to.equal(1);
  });
});
