import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import type { Browser } from "playwright-core";
import { until } from "../../support/until";
import { SHIFT, expectAccessible, picture, scriptsOf } from "./audit";
import { SLOW, accountOf, useWallet } from "./holder";
import { ANIMATED, DEVICES, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { invite } from "./table";

const KB = 1_024;
/** The gzipped script of the first page, which includes the inbox for a player who is signed in. */
const FIRST_PAGE_KB = 46;
/** Tells whether the inbox has asked for due votes, which it does only after the code of all its sources has loaded. */
const HAS_INBOX = `performance.getEntriesByType("resource").some(({ name }) => name.includes("/api/voters/"))`;
/** Pages, each with its main action, and the kilobytes of script that it may add to the first page. */
const PAGES = [
  ["/play/tic-tac-toe", "main .primary", 140],
  ["/market", "main .primary", 140],
  ["/earn", "form .primary", 60],
  ["/earn/nodes", "form .primary", 60],
  ["/earn/validators", "form .primary", 60],
  ["/wallet", "main .primary", 140],
  ["/wallet/add", "form .primary", 140],
  ["/wallet/send", "form .primary", 140],
  ["/wallet/bridge", "form .primary", 60],
  ["/wallet/cash-out", "form .primary", 140],
] as const;

describe("Web app: performance budgets on a signed-in phone", () => {
  let browser: Browser;
  let person: Person;

  before(async () => {
    browser = await startBrowser();
    const local = await playground();
    person = await newPerson(browser, local.webApp.url, "phone");
    await local.stockShop();
    await useWallet(person.page);
    await person.page.emulateMedia(ANIMATED);
  });
  after(() => person.leave().finally(() => browser.close()));

  for (const language of ["en", "zh-Hans"]) {
    it(`keeps script size and layout shift within limits, and each page's main button on screen, in the ${language} locale`, async () => {
      const { page } = person;
      await page.evaluate(`localStorage.language = "${language}"`);
      await page.goto("/", { waitUntil: "networkidle" });
      // The network is also idle while a busy page has yet to request its remaining scripts.
      await page.locator(".hero").waitFor();
      await until("the page has an inbox", () => page.evaluate<boolean>(HAS_INBOX), SLOW);
      const first = await scriptsOf(page);
      const faults = [] as string[];
      const firstKB = [...first.values()].reduce((sum, size) => sum + size, 0);
      if (language === "en") console.log(`      /: ${firstKB.toFixed(1)} kB`);
      if (firstKB > FIRST_PAGE_KB) faults.push(`/: ${firstKB} kB`);
      for (const [path, action, max] of PAGES) {
        await page.goto(path, { waitUntil: "networkidle" });
        const { y = 0, height = 0 } = (await page.locator(action).first().boundingBox()) ?? {};
        const tabs = (await page.locator(".main-tabs").boundingBox())?.y ?? 0;
        const kB = [...(await scriptsOf(page))].reduce((sum, [file, size]) => sum + (first.has(file) ? 0 : size), 0);
        const shift = await page.evaluate<number>(SHIFT);
        const width = await page.evaluate<number>("document.documentElement.scrollWidth");
        if (language === "en") console.log(`      ${path}: ${kB.toFixed(1)} kB, layout shift ${shift.toFixed(3)}`);
        if (kB > max || shift > 0.02 || y + height > tabs || width > DEVICES.phone.viewport.width) {
          faults.push(`${path}: ${kB} kB, shift ${shift}, action ends at ${y + height}, width ${width}`);
        }
        expect(await page.locator("html").getAttribute("lang")).to.equal(language);
        await expectAccessible(page).catch((error: { actual: string[] }) => faults.push(`${path} ${error.actual}`));
        await picture(page, `${path.replaceAll("/", "-")}-${language}`);
      }
      await page.evaluate("delete localStorage.language");
      expect(faults).to.deep.equal([]);
    });
  }

  it("makes at most 10 requests and transfers at most 20 kB per page during an idle minute", async () => {
    const { page: table, context } = person;
    const address = await accountOf(table);
    await invite(table, "tic-tac-toe");
    const pages = [table];
    for (const path of [
      "/",
      "/market",
      "/earn",
      "/wallet",
      "/wallet/add",
      "/wallet/bridge",
      "/explorer",
      "/explorer/batches",
      `/explorer/addresses/${address}`,
    ]) {
      pages.push(await context.newPage());
      await pages.at(-1)?.goto(path, { waitUntil: "networkidle" });
    }
    // A page is not idle while its own key is being posted.
    await pages.at(-1)?.getByText("GrantKey").first().waitFor({ state: "attached" });
    await delay(5_000);
    const counts = pages.map(async (page) => {
      const session = await context.newCDPSession(page);
      const count = { path: new URL(page.url()).pathname, requests: 0, kB: 0 };
      page.on("requestfinished", async (request) => {
        count.requests++;
        const sizes = await request.sizes().catch(() => ({}));
        count.kB += Object.values<number>(sizes).reduce((sum, bytes) => sum + bytes, 0) / KB;
      });
      session.on("Network.webSocketFrameReceived", ({ response }) => {
        count.kB += response.payloadData.length / KB;
      });
      await session.send("Network.enable");
      await delay(60_000);
      return { ...count };
    });
    const counted = await Promise.all(counts);
    for (const { path, requests, kB } of counted) {
      console.log(`      ${path.slice(0, 20)}: ${requests} requests, ${kB.toFixed(1)} kB`);
    }
    expect(counted.filter(({ requests, kB }) => requests > 10 || kB > 20)).to.deep.equal([]);
  });
});
