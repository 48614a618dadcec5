import { expect } from "chai";
import { parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { LONG_WAIT, until } from "../../support/until";
import { audit, picture } from "./audit";
import { SLOW, accountOf, act, button, confirmPayment, link, pay, region, see, useWallet } from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";

const typeName = (page: Page, name: string): Promise<void> => page.getByLabel("Search for a name").fill(name);

describe("Web app: player names", () => {
  let browser: Browser;
  let guest: Person;
  let holder: Person;

  before(async () => {
    browser = await startBrowser();
    const { webApp, seed } = await playground();
    guest = await newPerson(browser, webApp.url, "phone");
    holder = await newPerson(browser, webApp.url, "phone");
    await Promise.all([seed("people"), useWallet(holder.page)]);
  });
  after(() => Promise.all([guest.leave(), holder.leave()]).finally(() => browser.close()));

  it("lets a player without funds claim a free guest name", async () => {
    const { page } = guest;
    await page.goto("/market/names");
    await typeName(page, "\u0430da");
    await see(page.getByRole("alert"), "U+0430");
    await typeName(page, "Ada");
    await button(page, /^Buy for/).waitFor();
    await button(page, "Claim for free").waitFor();
    await audit(page, "names-offers");
    await button(page, "Claim for free").click();
    await button(page, "Create account").click();
    await link(region(page, "Your names"), "ada@guest").click(SLOW);
    const shown = `/api/names?accounts=${await accountOf(page)}`;
    await until(
      "the indexer has the name",
      async () => (await (await page.request.get(shown)).text()).includes("ada.guest.cos"),
      LONG_WAIT,
    );
    await page.reload();
    await page.getByRole("heading", { name: "ada@guest" }).waitFor(SLOW);
    expect(new URL(page.url()).pathname).to.equal("/@ada@guest");
  });

  it("completes a name purchase after the page is reloaded between its two steps", async () => {
    const { page } = holder;
    await page.goto("/market/names");
    await typeName(page, "grace");
    await pay(button(page, "Buy for 50 COS"));
    await page
      .getByText("Waiting ten seconds")
      .or(page.getByRole("heading", { name: "Buy @grace" }))
      .first()
      .waitFor(SLOW);
    await page.reload();
    await see(page, "You have started buying this name.");
    await act(button(page, "Buy for 50 COS"));
    await see(region(page, "Your names"), "@grace");
    await audit(page, "names-own");
  });

  it("sends BNB to a name after showing both the name and its address for review", async () => {
    const { page } = holder;
    const address = await accountOf(guest.page);
    await page.goto("/wallet/send");
    await page.getByLabel("Asset").selectOption("BNB on Home");
    await page.getByLabel("Recipient").fill("ada@guest");
    await see(page, address);
    await page.getByLabel("Amount").fill("1");
    await picture(page, "names-send");
    await button(page, "Send 1 BNB").click();
    await see(page.getByRole("dialog"), address);
    expect(await page.locator("dialog dd").allInnerTexts()).to.include("ada@guest");
    await confirmPayment(page);
    await page.locator(".toast").waitFor(SLOW);
    expect(await (await playground()).network.home.provider.getBalance(address)).to.equal(parseEther("1"));
  });
});
