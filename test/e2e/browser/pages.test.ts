import { expect } from "chai";
import type { Browser } from "playwright-core";
import { audit } from "./audit";
import { DEVICES, newPerson, startBrowser } from "./person";
import { playground } from "./playground";
import { boardOf, turn } from "./table";

const KB = 1_024;

describe("Web app: accessibility and page loading", () => {
  let browser: Browser;
  let origin: string;

  before(async () => {
    browser = await startBrowser();
    origin = (await playground()).webApp.url;
  });

  after(() => browser.close());

  for (const device of Object.keys(DEVICES) as (keyof typeof DEVICES)[]) {
    it(`passes the accessibility audit on every main page on a ${device} [WEBAPP-7]`, async () => {
      const person = await newPerson(browser, origin, device);
      for (const path of [
        "/",
        "/play/heist",
        "/play/tic-tac-toe?bot",
        "/play/rock-paper-scissors?bot",
        "/play/liars-dice?bot",
        "/play/heist?bot",
        "/market",
        "/apps",
        "/help",
        "/wallet",
        "/components",
      ]) {
        await person.page.goto(path);
        await person.page.getByRole("heading", { level: 1 }).waitFor();
        if (path.endsWith("?bot")) await boardOf(person.page).getByRole("button").first().waitFor();
        await audit(person.page, `${path.split("/").at(-1)?.replace("?", "-")}-${device}`);
      }
      await person.leave();
    });
  }

  it("loads at most 40 kB of script and 170 kB in total for the home page, and 270 kB including a game board", async () => {
    const person = await newPerson(browser, origin);
    const loaded: { readonly url: string; readonly bytes: number }[] = [];
    person.page.on("requestfinished", async (request) => {
      const { responseBodySize } = await request.sizes();
      loaded.push({ url: request.url(), bytes: responseBodySize });
    });
    const weight = (pattern: RegExp): number =>
      loaded.filter(({ url }) => pattern.test(url)).reduce((sum, { bytes }) => sum + bytes, 0) / KB;
    await person.page.goto("/", { waitUntil: "networkidle" });
    const script = weight(/\.js$/);
    const all = weight(/./);
    await person.page.getByRole("link", { name: /^Tic-tac-toe/ }).click();
    await person.page.getByRole("link", { name: "Play a bot" }).click();
    await boardOf(person.page).getByRole("button").first().waitFor();
    await person.page.waitForLoadState("networkidle");
    const board = weight(/./);
    console.log(
      `      kB: first page ${all.toFixed(0)}, of it script ${script.toFixed(0)}; with a board ${board.toFixed(0)}`,
    );
    expect(script).to.be.within(1, 40);
    expect(all).to.be.within(script, 170);
    expect(board).to.be.within(all, 270);
    await person.leave();
  });

  it("responds to an unknown URL with 404 and a link to the games", async () => {
    const person = await newPerson(browser, origin);
    const response = await person.page.goto("/nowhere");
    expect(response?.status()).to.equal(404);
    await person.page.getByRole("link", { name: "Choose a game" }).click();
    await person.page.getByRole("heading", { name: "Quick duels" }).waitFor();
    await person.leave();
  });

  it('shows "This browser is too old" if the browser lacks a required API', async () => {
    const person = await newPerson(browser, origin);
    await person.context.addInitScript("delete AbortSignal.timeout");
    await person.page.goto("/");
    expect(await person.page.getByRole("alert").innerText()).to.match(/^This browser is too old/);
    await person.leave();
  });

  it("lets a player make a tic-tac-toe move with the keyboard alone [WEBAPP-7]", async () => {
    const person = await newPerson(browser, origin);
    const { page } = person;
    await page.goto("/play/tic-tac-toe?bot");
    await turn(page);
    const cell = boardOf(page).getByRole("button", { name: "Row 1, column 1: empty" });
    for (
      let presses = 0;
      presses < 30 && !(await cell.evaluate((node) => node === document.activeElement));
      presses++
    ) {
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
    await boardOf(page).getByRole("button", { name: "Row 1, column 1: yours" }).waitFor();
    await person.leave();
  });
});
