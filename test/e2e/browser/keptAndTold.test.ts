import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { randomWallet } from "../../support/randomWallet";
import { until } from "../../support/until";
import { SOURCES } from "../../support/web/texts";
import { expectAccessible } from "./audit";
import { signUpWith } from "./fundedPlayer";
import { SLOW, accountOf, button, link, region, see, whileWatching } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, mark, turn } from "./table";

const CHINESE: Readonly<Record<string, string>> = Object.assign(
  {},
  ...globSync(join(SOURCES, "**/zh.json")).map((file) => JSON.parse(readFileSync(file, "utf8"))),
);

/** Returns the longest part of a text without placeholders. */
const fixedPart = (text: string): string =>
  text
    .split(/\{\w+\}/)
    .map((part) => part.trim())
    .reduce((longest, part) => (part.length > longest.length ? part : longest));

/** Reloads a page in Chinese and then in English, and waits for the texts that start with `starts` each time. */
async function seeAfterReloads(page: Page, ...starts: readonly string[]): Promise<void> {
  const texts = starts.map((start) => Object.keys(CHINESE).find((text) => text.startsWith(start)) ?? start);
  for (const language of ["zh-Hans", "en"]) {
    await page.evaluate(`localStorage.language = "${language}"`);
    await page.reload();
    for (const text of texts) await see(page, fixedPart(language === "en" ? text : (CHINESE[text] ?? text)));
    await expectAccessible(page);
  }
}

describe("Web app: what a user has made is kept, and a page says what happened", () => {
  let browser: Browser;
  let local: Playground;
  let people: Person[] = [];

  async function newPage(): Promise<Page> {
    const person = await newPerson(browser, local.webApp.url, "phone");
    people.push(person);
    return person.page;
  }

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  afterEach(async () => {
    const leaving = people;
    people = [];
    for (const person of leaving) await person.leave();
  });
  after(() => browser.close());

  it("keeps the seat and the result of a guest who signs up during a game, and shows a rematch after a reload [GUEST-3]", async () => {
    const host = await newPage();
    const guest = await newPage();
    const otherBrowser = await newPage();
    await host.goto("/play/tic-tac-toe");
    await pressAsPlayer(host, "Invite a friend", false);
    const invitation = await host.locator("[data-invitation]").innerText();
    await host.goto("/inbox");
    await see(host.locator(".cards"), /Tic-tac-toe · Free/i);
    await guest.goto(invitation);
    await button(guest, "Play as guest").click();
    await button(guest, "You are ready").waitFor();
    await otherBrowser.goto(invitation);
    await seeAfterReloads(otherBrowser, "If you accepted as a guest");
    await whileWatching(guest, host.goto(invitation));
    const [first, second] = await bySeats(host, guest);
    await mark(first, 0);
    await turn(second);

    await guest.goto("/wallet");
    await pressAsPlayer(guest, "Sign in or sign up", false);
    const account = await accountOf(guest);
    await link(guest, "Return to game").click();
    await mark(second, 4);
    await turn(first);
    await button(host, "Resign").click();
    await button(host, "Yes, resign").click();
    await see(region(guest, "Result"), /resigned\.$/);
    await see(region(host, "Result"), "You have resigned.");
    await see(guest, "This result is on-chain.");
    await seeAfterReloads(guest, "{name} resigned.", "You won!");
    await guest.goto(`/players/${account}`);
    await link(guest, /^Victory: /).waitFor();
    await until("the guest is retired", () => guest.evaluate<boolean>("localStorage.guest === undefined"), SLOW);

    await host.goto("/play/tic-tac-toe");
    await pressAsPlayer(host, "Invite a friend", false);
    await guest.goto(await host.locator("[data-invitation]").innerText());
    await whileWatching(host, button(guest, "Join game").click());
    await bySeats(host, guest);
    await button(guest, "Resign").click();
    await button(guest, "Yes, resign").click();
    await button(guest, "Rematch").waitFor();
    await guest.reload();
    await button(guest, "Rematch").waitFor();
    await button(host, "Rematch").click();
    await button(guest, "Accept rematch").waitFor();
    await see(host, "No answer yet.");
  });

  it("resumes a game against a bot and the daily challenge after a reload", async () => {
    const page = await newPage();
    await page.goto("/play/tic-tac-toe?bot");
    await mark(page, 4);
    const cells = boardOf(page).getByRole("button", { name: /: (yours|theirs)$/ });
    await cells.nth(1).waitFor();
    const labels = () => cells.evaluateAll((all) => all.map((cell) => cell.getAttribute("aria-label")));
    const before = await labels();
    await page.reload();
    await cells.nth(1).waitFor();
    expect(await labels()).to.deep.equal(before);

    await page.goto("/play/putt?run");
    const course = boardOf(page).getByRole("application");
    await course.getByText("0/8").waitFor();
    await course.dragTo(course, { sourcePosition: { x: 150, y: 150 }, targetPosition: { x: 150, y: 175 } });
    await course.getByText("1/8").waitFor();
    await page.reload();
    await course.getByText("1/8").waitFor();
    await button(page, "Restart").click();
    await course.getByText("0/8").waitFor();
  });

  it("keeps a shop's first bill after ten more", async () => {
    const page = await newPage();
    await page.goto("/wallet");
    await pressAsPlayer(page, "Sign in or sign up", false);
    await accountOf(page);
    await page.goto("/pay");
    for (let amount = 1; amount <= 11; amount++) {
      await page.getByLabel("Amount in COS").fill(`${amount}`);
      await button(page, "Show QR code").click();
      await link(page, "Back").click();
    }
    await seeAfterReloads(page, "Bills are stored only");
    await button(region(page, "Your bills"), "Show older").click();
    await link(page, "1 COS").click();
    await see(page, "No payment received yet.");
  });

  it("reports a payment that was rolled back, until the user dismisses it [WEBAPP-26]", async () => {
    const page = await newPage();
    await signUpWith(page, local, "2", "layer 2");
    await page.route("**/rollup/transactions/0x*", (route) => route.fulfill({ json: { status: "rolledBack" } }));
    // The indexer never lists a transaction that was rolled back.
    await page.route("**/api/events?*", (route) => route.fulfill({ json: { rows: [] } }));
    await page.goto("/wallet/send");
    await page.getByLabel("Recipient").fill(randomWallet().address);
    await page.getByLabel("Amount").fill("1");
    await button(page, /^Send \d/).click();
    await button(page.getByRole("dialog"), "Confirm").click();
    await see(page, "but then undid it");
    await page.goto("/wallet");
    await seeAfterReloads(page, "the game server confirmed this", "Rolled back");
    await button(page, "Dismiss").click();
    await button(page, "Dismiss").waitFor({ state: "detached" });
    await page.goto("/wallet/cash-out");
    await seeAfterReloads(page, "If you leave this empty");
  });

  it("lists a payment of BNB on chain", async () => {
    const page = await newPage();
    await signUpWith(page, local, "2", "layer 1");
    await page.goto("/wallet/send");
    await page.getByLabel("Recipient").fill(randomWallet().address);
    await page.getByLabel("Amount").fill("1");
    await button(page, /^Send \d/).click();
    await button(page.getByRole("dialog"), "Confirm").click();
    await see(page, /^Done/);
    await page.goto("/wallet");
    await see(region(page, "Activity"), /^Send 1 BNB to/);
    await seeAfterReloads(page, "A direct {coin} transfer");
  });

  it("says that a free name must wait for the sponsor, and gets it afterwards", async () => {
    await local.seed("people");
    const host = await newPage();
    const page = await newPage();
    await host.goto("/play/tic-tac-toe");
    await pressAsPlayer(host, "Invite a friend", false);
    await page.goto(await host.locator("[data-invitation]").innerText());
    await whileWatching(host, button(page, "Play as guest").click());
    await bySeats(host, page);
    await button(page, "Resign").click();
    await button(page, "Yes, resign").click();

    const failing = new Set(["GET", "POST"]);
    await page.route("**/sponsor/names", (route) =>
      failing.has(route.request().method()) ? route.fulfill({ status: 503, body: "" }) : route.continue(),
    );
    await page.locator(".ending[data-armed=true]").getByRole("button", { name: "Sign up" }).click();
    await see(page, "Free names are unavailable right now.");
    failing.delete("GET");
    await page.getByLabel("Player name").fill("小明");
    await see(page, "Use only a to z, digits and hyphens.");
    expect(await page.getByText("Others will see you").count()).to.equal(0);
    await page.getByLabel("Player name").fill("patient");
    await button(page, "Save with a passkey").click();
    await see(page, "Free names are unavailable right now.");
    await expectAccessible(page);
    failing.clear();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await page.goto("/account");
    await see(page, /You play as .*patient/);
  });
});
