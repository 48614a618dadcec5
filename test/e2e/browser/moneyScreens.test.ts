import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser, Page } from "playwright-core";
import { audit, clippedTextsOf } from "./audit";
import { signUpWith } from "./fundedPlayer";
import { SLOW, button, confirm, see } from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { chooseTable } from "./table";

const PAYEE = Wallet.createRandom().address;
const AMOUNT = "input[inputmode=decimal]";
const SUBMIT = "main form .primary";

/** Pages that show or move money, each with the balance that it shows to a player with 1 BNB on layer 2. */
const PAGES = {
  "/wallet": "1 BNB",
  "/wallet/add": undefined,
  "/wallet/send": "1 BNB",
  "/wallet/bridge": "0 COS",
  "/wallet/cash-out": "1 BNB",
  "/wallet/savings": undefined,
  "/swap": "1 BNB",
  "/earn": "0 COS",
  "/earn/nodes": "1 BNB",
  "/earn/validators": "0 COS",
  "/govern": undefined,
  "/govern/grants": undefined,
  "/cover": undefined,
  "/cover/new": undefined,
  "/market": undefined,
  "/market/names": "0 COS",
  "/market/land": "0 COS",
  "/market/wearables": "0 COS",
  "/complaints": "0 COS",
  "/files": undefined,
  "/pay": undefined,
  "/pay/mining": "0 GOLD",
  [`/pay/${PAYEE}`]: "0 COS",
};

describe("Web app: money screens on a phone, with funds only on layer 2 [WEBAPP-22]", () => {
  let browser: Browser;
  let person: Person;
  let page: Page;

  before(async () => {
    browser = await startBrowser();
    const local = await playground();
    person = await newPerson(browser, local.webApp.url, "phone");
    page = person.page;
    await signUpWith(page, local, "1", "layer 2");
    await Promise.all([local.stockShop(), local.seed("swap"), local.seed("mining")]);
  });
  after(() => person.leave().finally(() => browser.close()));
  afterEach(() => page.evaluate("delete localStorage.language"));

  /** Submits a page's form, checks the sheet that opens, and returns its title and its text. */
  async function sheetOf(path: string, amount: string | undefined, name: string) {
    await page.goto(path);
    if (amount !== undefined) await page.locator(AMOUNT).fill(amount);
    await page.locator(SUBMIT).first().click();
    const sheet = page.getByRole("dialog");
    const title = await sheet.locator("h2").innerText();
    await audit(page, `money-${name}`);
    return { title, text: await sheet.innerText() };
  }

  for (const language of ["en", "zh-Hans"]) {
    it(`shows the spendable balance on every page and cuts nothing off, in the ${language} locale`, async () => {
      await page.evaluate(`localStorage.language = "${language}"`);
      const faults: string[] = [];
      for (const [path, balance] of Object.entries(PAGES)) {
        await page.goto(path, { waitUntil: "networkidle" });
        if (balance !== undefined) await see(page.getByRole("main"), new RegExp(`^(Balance: |可用 )?${balance}$`));
        faults.push(...(await clippedTextsOf(page)).map((text) => `${path}: ${text}`));
        await audit(page, `money-${language}-page${path.slice(0, 17).replaceAll("/", "-")}`);
      }
      expect(faults).to.deep.equal([]);
    });

    it(`offers to move funds that are enough, and names the amount and price of missing ones, in the ${language} locale`, async () => {
      await page.evaluate(`localStorage.language = "${language}"`);
      const move = await sheetOf("/swap", "0.1", `${language}-sheet-move`);
      expect(move.title).to.be.oneOf(["Move BNB to continue", "划转 BNB 后继续"]);
      const buy = await sheetOf(`/pay/${PAYEE}`, "5", `${language}-sheet-buy`);
      expect(buy.title).to.contain("5 COS");
      expect(buy.text).to.match(/5 COS \D+ 0\.\d+ BNB/);
      const stake = await sheetOf("/earn", "200", `${language}-sheet-price`);
      expect(stake.title).to.contain("200 COS");
      const [, price = "", missing = ""] = /200 COS \D+ ([\d.]+) BNB\D+1 BNB\D+([\d.]+) BNB/.exec(stake.text) ?? [];
      expect(Number(missing)).to.be.closeTo(Number(price) - 1, 0.01);
      const node = await sheetOf("/earn/nodes", undefined, `${language}-sheet-fees`);
      expect(node.title).to.match(/ 0\.00\d+ BNB/);
    });
  }

  it("fills in a Max that the game balance covers", async () => {
    await page.goto("/swap");
    await button(page, "Max").click();
    expect(Number(await page.locator(AMOUNT).inputValue())).to.be.within(0.99, 1);
    await page.locator(SUBMIT).click();
    await button(page, /^Move 1 BNB and/).waitFor();
    await audit(page, "money-en-sheet-max");
  });

  it("states a wager's whole session budget", async () => {
    await chooseTable(page, "tic-tac-toe");
    await button(page, "Play now").click();
    const row = (name: string) => page.locator("dialog .terms div", { hasText: name }).locator("dd").innerText();
    const wager = parseFloat(await row("You pay"));
    expect(await row("Total authorized")).to.equal(`up to ${5 * wager} BNB`);
    await audit(page, "money-en-sheet-wager");
  });

  it("sets up savings from the game balance, and reviews three payments as their sum", async () => {
    await page.goto("/wallet/savings");
    await button(page, "Set up savings").click();
    await see(page, "Move BNB to continue");
    await audit(page, "money-en-sheet-gas");
    await button(page, /^Move .* and continue$/).click();
    await confirm(page);
    await page.waitForURL(/savings\/0x/, SLOW);
    await page.locator("summary", { hasText: "Deposit to savings" }).click();
    await page.getByLabel("Amount to deposit").fill("0.1");
    await see(page, /^Balance: 0\.99\d+ BNB$/);
    await button(page, "Deposit").click();
    await button(page, /^Move .* and continue$/).click();
    await confirm(page);
    await see(page, "Done: Deposit 0.1 BNB");

    await page.locator("summary", { hasText: "Pay or withdraw" }).click();
    await page.getByLabel("Recipient").fill(PAYEE);
    await page.getByLabel("Amount to pay").fill("0.02");
    await page.getByLabel("Repeat every").selectOption({ index: 1 });
    await page.getByLabel("Number of payments").fill("3");
    await button(page, "Pay from savings").click();
    await see(page.getByRole("dialog"), "0.06 BNB (3 × 0.02 BNB)");
    await see(page.getByRole("dialog"), /^up to 0\.060\d+ BNB$/);
    await audit(page, "money-en-sheet-schedule");
    await confirm(page);
    await page.locator(".positions").getByText("Pay 0.06 BNB (3 × 0.02 BNB)").scrollIntoViewIfNeeded();
    await audit(page, "money-en-page-scheduled");
  });
});
