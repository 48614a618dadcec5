import { readFile } from "node:fs/promises";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { audit } from "./audit";
import { SLOW, button, confirm, confirmPayment, link, pay, useWallet, whileWatching } from "./holder";
import { DEVICES, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";

const REPORT = "No residue was found.";
const REGISTERS = "its schema must be registered first";
const fileOf = (name: string, content: string | Buffer) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(content),
});
const shows = (page: Page, text: string) => whileWatching(page, page.getByText(text).first().waitFor(SLOW));

async function drop(page: Page, name: string, content: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    `{ const data = new DataTransfer(); data.items.add(new File(["${content}"], "${name}")); data }`,
  );
  await page.locator(".drop strong").dispatchEvent("drop", { dataTransfer });
}

/** Sends a form, and returns the link of the new record. */
async function write(page: Page, label: string, warning?: string): Promise<string> {
  const before = page.url();
  await button(page, label).click();
  if (warning) await shows(page, warning);
  if (warning === REGISTERS) {
    await confirm(page);
    await shows(page, "Publishes");
  }
  await confirmPayment(page);
  await page.waitForURL(({ href }) => href !== before, SLOW);
  return page.url();
}

/** Returns the file drop's vertical offset at several widths, because two texts can wrap alike at one width. */
async function dropOffsets(page: Page): Promise<readonly unknown[]> {
  const offsets: unknown[] = [];
  for (const width of [360, 430, 600, DEVICES.phone.viewport.width]) {
    await page.setViewportSize({ ...DEVICES.phone.viewport, width });
    offsets.push(await page.evaluate('document.querySelector(".drop").offsetTop'));
  }
  return offsets;
}

/** Reloads a page while the indexer reports that it is syncing, and expects that nothing moves when it has finished. */
async function expectStillAfterSync(page: Page, syncingText: string, syncedText: string): Promise<void> {
  await page.route("**/api/attestations?*", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), isSyncing: true } });
  });
  await page.reload();
  await shows(page, syncingText);
  const before = await dropOffsets(page);
  await page.unrouteAll({ behavior: "wait" });
  await shows(page, syncedText);
  expect(await dropOffsets(page)).to.deep.equal(before);
}

describe("Web app: EAS attestations", () => {
  let browser: Browser, people: Person[];
  let farm: Page, mill: Page, shop: Page, buyer: Page;
  let millAddress = "";
  let shopAddress = "";

  before(async () => {
    const { webApp } = await playground();
    browser = await startBrowser();
    people = await Promise.all([0, 1, 2, 3].map(() => newPerson(browser, webApp.url, "phone")));
    [farm, mill, shop, buyer] = people.map(({ page }) => page) as [Page, Page, Page, Page];
    [millAddress, shopAddress] = await Promise.all([useWallet(mill), useWallet(shop), useWallet(farm)]);
  });
  after(async () => {
    await Promise.all(people.map((person) => person.leave())).finally(() => browser.close());
  });

  it("shows a product lot's supply chain across three firms, detects an altered document, and shows where the chain branches", async () => {
    const step = async (page: Page, text: string, next: string, warning?: string): Promise<string> => {
      await page.getByLabel("Step description").fill(text);
      await page.getByLabel("Next attester (name").fill(next);
      return write(page, "Add step", warning);
    };
    await farm.goto("/attestations/new");
    await farm.getByLabel("Lot name").fill("RICE-12");
    await farm.getByLabel("Document").setInputFiles(fileOf("report.txt", REPORT));
    await audit(farm, "records-new");
    await mill.goto(await step(farm, "Harvested", millAddress, REGISTERS));
    const seeded = (await playground()).seed("eas");
    await shop.goto(await step(mill, "Milled", shopAddress));
    await step(shop, "On the shelf", "");

    await buyer.goto("/attestations");
    await drop(buyer, "report.txt", REPORT);
    await shows(buyer, "RICE-12: Harvested");
    await seeded;
    await audit(buyer, "attestations");
    await link(buyer, "RICE-12: Harvested").click();
    await shows(buyer, "The trace ends here.");
    expect(await buyer.locator(".trace li > a").allInnerTexts()).to.deep.equal(["Harvested", "Milled", "On the shelf"]);
    await shows(buyer, "report.txt is unchanged");
    await audit(buyer, "trace");
    await drop(buyer, "report.txt", `${REPORT}.`);
    await shows(buyer, "report.txt does not match this attestation");

    await link(mill, "Harvested").click();
    await buyer.evaluate('localStorage.language = "zh-Hans"');
    await buyer.goto(await step(mill, "Sold abroad", "", "creates a permanent fork"));
    await shows(buyer, "此溯源出现分叉");
    expect(await buyer.locator(".branch").count()).to.equal(2);
    await audit(buyer, "fork-zh");
  });

  it("shows that a credit attestation's subject consented to sharing it, and shows no consent after the subject revokes it", async () => {
    await farm.goto("/attestations/new");
    await farm.getByLabel("Attestation type").selectOption("credit");
    await farm.getByLabel("Subject (name").fill(shopAddress);
    await farm.getByLabel("Document").setInputFiles(fileOf("credit.txt", "Pays on time."));
    const [download, url] = await Promise.all([farm.waitForEvent("download", SLOW), write(farm, "Create attestation")]);
    const copy = fileOf(download.suggestedFilename(), await readFile(await download.path()));
    const check = async (page: Page, at: string): Promise<void> => {
      await page.goto(at);
      await page.getByLabel("Check a file").setInputFiles(copy);
      await shows(page, "credit.txt.salted is unchanged");
    };
    await check(shop, url);
    await audit(shop, "credit");
    await check(mill, await write(shop, "Give consent"));
    await pay(button(shop, "Revoke consent"));
    await shows(shop, "None found");
    await expectStillAfterSync(shop, "response is incomplete", "None found");
    await mill.reload();
    await shows(mill, "found no consent");
  });

  it("publishes a notice with its effective date, and finds a product lot by name and labels its attester as certified", async () => {
    await farm.goto("/attestations/new");
    await farm.getByLabel("Attestation type").selectOption("notice");
    await farm.getByLabel("Notice title").fill("New prices");
    await farm.getByLabel("Document").setInputFiles(fileOf("prices.txt", "Rice: 2"));
    await farm.getByLabel("Effective date").fill("2999-01-31");
    await write(farm, "Publish notice");
    await shows(farm, "31 January 2999");

    await mill.goto("/attestations?lot=TEA-7");
    await shows(mill, "TEA-7: Picked");
    await link(mill, /^TEA-7/).click();
    await mill.locator(".trace").getByText("certified attester").waitFor(SLOW);
  });

  it("keeps the rest of a trace's page in place when the indexer finishes syncing", async () => {
    await expectStillAfterSync(mill, "indexer is still syncing", "check another site too");
  });
});
