import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { SAMPLES_FILE, type Sample } from "../../../protocol/api/hostedGames";
import { WORLD_FILE } from "../../../protocol/api/siteNetwork";
import { BOARD_LOADER } from "../../../services/web/boardLoader";
import { ensureBuilt } from "../../../tools/build/targets.cjs";
import { startBrowser } from "./person";

/** CSS that the minimum browser lacks. `&` is that of a nested rule. */
const NEW_CSS = /light-dark\(|[{};,]\s*&|@starting-style|@scope|\b(rgb|hsl|oklch|oklab)\(from /;

describe("The built web app in the minimum browser", () => {
  let folder: string;
  /** The HTML of each entry point, by its name. */
  let pages: ReadonlyMap<string, string>;
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");

  before(async () => {
    folder = await ensureBuilt("web");
    const samples = JSON.parse(read(SAMPLES_FILE)) as Sample[];
    pages = new Map([
      ["web app", read("index.html")],
      ["world viewer", read(WORLD_FILE)],
      ["board loader", BOARD_LOADER],
      ...samples.map(({ path, manifest }) => [path, read(`files/${manifest.board.cid}`)] as const),
    ]);
  });

  it("has no CSS that the browser lacks, in a style sheet or in a script", () => {
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
    const assets = files.filter((file) => /\.(css|js)$/.test(file)).map((file) => [file, read(file)] as const);
    for (const [name, text] of [...pages, ...assets]) {
      const styles = name.endsWith(".css") ? [text] : (text.match(/<style>.*?<\/style>/gs) ?? []);
      expect(text.includes("light-dark("), name).to.equal(false);
      expect(NEW_CSS.exec(styles.join(""))?.[0], name).to.equal(undefined);
    }
  });

  it("shows only a notice at every entry point if the browser is older", async () => {
    const browser = await startBrowser();
    try {
      const page = await browser.newPage();
      await page.addInitScript("CSS.supports = () => false");
      for (const [name, body] of pages) {
        await page.route("**/*", (route) => route.fulfill({ contentType: "text/html", body }));
        await page.goto("http://localhost/");
        expect(await page.getByRole("alert").isVisible(), name).to.equal(true);
        expect(await page.locator("script").count(), name).to.equal(1);
      }
    } finally {
      await browser.close();
    }
  });
});
