import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Frame, Page } from "playwright-core";
import { WEB_APP_DIRECTORY } from "../../../services/web/webConfig";
import { CLIPPED_TEXTS } from "./clippedText";

/** The width in pixels up to which a screen counts as a phone's. */
const MAX_PHONE_WIDTH = 480;

const AXE = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
/** Script that runs in the page and returns axe's violations. Axe takes long to describe the elements that pass, unless it is told not to. */
const violations = (
  options: object,
): string => `axe.run(${JSON.stringify({ iframes: false, resultTypes: ["violations"], ...options })}).then(({ violations }) =>
  violations.map(({ id, nodes }) => id + ": " + nodes.map(({ target }) => target).join(", ")))`;

/** Injects axe once per document, by the debugger, because the page's policy forbids foreign scripts. */
async function injectAxe(into: Page | Frame): Promise<void> {
  if (await into.evaluate<boolean>("typeof axe === 'undefined'")) await into.evaluate(AXE);
}

/** Returns the texts that are cut off in a page and in its board. */
export async function clippedTextsOf(page: Page): Promise<readonly string[]> {
  const board = await (await page.$(".board iframe"))?.contentFrame();
  const inBoard = await board?.evaluate<string[]>(CLIPPED_TEXTS);
  return [...(await page.evaluate<string[]>(CLIPPED_TEXTS)), ...(inBoard ?? [])];
}

/** Expects that axe finds no accessibility violations in a page, and that no text is cut off on a phone. */
export async function expectAccessible(page: Page): Promise<void> {
  await injectAxe(page);
  expect(await page.evaluate(violations({})), page.url()).to.deep.equal([]);
  if ((page.viewportSize()?.width ?? Infinity) <= MAX_PHONE_WIDTH) {
    expect(await clippedTextsOf(page), `text that is cut off in ${page.url()}`).to.deep.equal([]);
  }
  // A board is a part of its page, and has no landmarks of its own.
  const board = await (await page.$(".board iframe"))?.contentFrame();
  if (board) await injectAxe(board);
  const inBoard = await board?.evaluate(violations({ runOnly: ["wcag2a", "wcag2aa"] }));
  expect(inBoard ?? [], `the board of ${page.url()}`).to.deep.equal([]);
}

/** Keeps a picture, if `PICTURES` names a folder. */
export async function picture(page: Page, name: string): Promise<void> {
  if (process.env.PICTURES === undefined) return;
  // After `page.screenshot` on an emulated phone, Chromium delivers clicks in a board's frame to the wrong place.
  const { data } = await (await page.context().newCDPSession(page)).send("Page.captureScreenshot");
  writeFileSync(join(process.env.PICTURES, `explorer-${name}.png`), data, "base64");
}

/** Checks a page's accessibility, and keeps its picture. */
export async function audit(page: Page, name: string): Promise<void> {
  await expectAccessible(page);
  await picture(page, name);
}

/** Sums the layout shifts of a page so far. */
export const SHIFT = `{
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: "layout-shift", buffered: true });
  observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
}`;

/** Returns the gzipped kilobytes of each script that a page has loaded. */
export async function scriptsOf(page: Page): Promise<ReadonlyMap<string, number>> {
  const paths = await page.evaluate<string[]>(
    "performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)",
  );
  const weigh = (path: string): number => readFileSync(join(WEB_APP_DIRECTORY, `${path}.gz`)).length / 1_024;
  return new Map(paths.filter((path) => path.endsWith(".js")).map((path) => [path, weigh(path)]));
}
