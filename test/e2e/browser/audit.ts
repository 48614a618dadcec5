import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Page } from "playwright-core";

const AXE = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
/** Script that runs in the page and returns axe's violations. */
const VIOLATIONS = `axe.run().then(({ violations }) =>
  violations.map(({ id, nodes }) => id + ": " + nodes.map(({ target }) => target).join(", ")))`;

/** Expects that axe finds no accessibility violations in a page. */
export async function expectAccessible(page: Page): Promise<void> {
  // Injected by the debugger, because the page's policy forbids foreign scripts.
  await page.evaluate(AXE);
  expect(await page.evaluate(VIOLATIONS), page.url()).to.deep.equal([]);
}

/** Keeps a picture, if `PICTURES` names a folder. */
export async function picture(page: Page, name: string): Promise<void> {
  if (process.env.PICTURES !== undefined)
    await page.screenshot({ path: join(process.env.PICTURES, `explorer-${name}.png`) });
}
