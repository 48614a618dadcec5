import { expect } from "chai";
import type { Browser } from "playwright-core";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PAGE_PATHS_FILE } from "../../../protocol/api/siteNetwork";
import { WEB_APP_DIRECTORY } from "../../../services/web/webConfig";
import { clippedTextsOf, picture } from "./audit";
import { accountOf, useWallet } from "./holder";
import { DEVICES, newPerson, startBrowser } from "./person";
import { playground } from "./playground";
import { boardOf } from "./table";

const DUELS = ["heist", "liars-dice", "light-cycles", "rock-paper-scissors", "tic-tac-toe"];
const LONG = "This sentence is much too long for a box that is one hundred pixels wide, or even for a whole phone.";

/** The widths of common phones and tablets, and the first width after each of the header's breakpoints. */
const WIDTHS = [360, 390, 449, 737, 768, 834, 960, 1_024, 1_088];
/** Script that returns the number of pixels by which the header's content is wider than the header. */
const HEADER_OVERFLOW = `(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector("header"))`;

describe("Web app: text on small screens", () => {
  let browser: Browser;

  before(async () => {
    browser = await startBrowser();
  });
  after(() => browser.close());

  it("finds text that a box, a field or the screen cuts off, but not text that wraps or scrolls", async () => {
    const page = await browser.newPage({ viewport: DEVICES.phone.viewport });
    const box = (name: string, style: string) => `<p style="width: 100px; ${style}">${name} ${LONG}</p>`;
    await page.setContent(`<!doctype html>
      ${box("ellipsis", "overflow: hidden; white-space: nowrap; text-overflow: ellipsis")}
      ${box("height", "overflow: hidden; height: 2em")}
      ${box("screen", "white-space: nowrap")}
      ${box("wraps", "overflow: hidden")}
      ${box("scrolls", "overflow: auto; white-space: nowrap")}
      <select style="width: 100px"><option>option ${LONG}</option></select>
      <select><option>fits</option></select>
      <input style="width: 100px" placeholder="placeholder ${LONG}">`);
    const found = (await clippedTextsOf(page)).map((text) => text.split(" ")[0]);
    expect(found).to.deep.equal(["ellipsis", "height", "screen", "option", "placeholder"]);
    await page.close();
  });

  for (const language of ["en", "zh-Hans"]) {
    it(`fits the header on phones and tablets, before and after signing in, in the ${language} locale`, async () => {
      const { page, leave } = await newPerson(browser, (await playground()).webApp.url);
      const expectFit = async (state: string, last: string): Promise<void> => {
        await page.evaluate(`localStorage.language = "${language}"`);
        await page.goto("/");
        await page.locator(last).waitFor();
        for (const width of WIDTHS) {
          await page.setViewportSize({ width, height: 900 });
          expect(await page.evaluate(HEADER_OVERFLOW), `${state} at ${width} pixels`).to.equal(0);
          await picture(page, `header-${state}-${language}-${width}`);
        }
        await page.evaluate(`localStorage.language = "en"`);
      };
      await page.goto("/");
      await expectFit("visitor", ".account button");
      await useWallet(page);
      await expectFit("player", '.account a[href="/wallet"]');
      await leave();
    });

    it(`cuts off no text on any page without a parameter, or in any sample game, in the ${language} locale [WEBAPP-24]`, async () => {
      const { page, leave } = await newPerson(browser, (await playground()).webApp.url, "phone");
      await useWallet(page);
      const address = await accountOf(page);
      await page.evaluate(`localStorage.language = "${language}"`);
      const patterns = JSON.parse(readFileSync(join(WEB_APP_DIRECTORY, PAGE_PATHS_FILE), "utf8")) as string[];
      const paths = [
        // This page continues a login that another site has started, and leaves at once without one.
        ...patterns.filter((pattern) => !pattern.includes(":") && pattern !== "/login/back"),
        ...DUELS.flatMap((game) => [`/play/${game}`, `/play/${game}?bot`]),
        "/play/putt",
        "/play/putt?run",
        `/players/${address}`,
        `/friends/${address}`,
        `/explorer/addresses/${address}`,
      ];
      const faults: string[] = [];
      for (const path of paths) {
        await page.goto(path, { waitUntil: "networkidle" });
        if (path.includes("?")) await boardOf(page).getByText(/\S/).first().waitFor({ state: "attached" });
        faults.push(...(await clippedTextsOf(page)).map((text) => `${path}: ${text}`));
        await picture(page, `text${path.replace(address, "").replace(/\W/g, "-")}-${language}`);
      }
      await leave();
      expect(faults).to.deep.equal([]);
    });
  }
});
