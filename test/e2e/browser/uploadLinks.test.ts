import { expect } from "chai";
import { WEB_APP_DIRECTORY } from "../../../services/web/webConfig";
import { startOriginsScene } from "../../support/scenes/originsScene";
import { startBrowser } from "./person";

const UPLOADED = "<h1>Sign in</h1>";

describe("A site without a files origin, in a browser", () => {
  it("lets its page fetch an upload, but answers no link with it, even once it is cached [WEB-10]", async () => {
    const site = await startOriginsScene(WEB_APP_DIRECTORY, Buffer.from(UPLOADED), false);
    const browser = await startBrowser();
    try {
      const page = await browser.newPage();
      for (const path of [`/files/${site.cid}`, `/ipfs/${site.cid}`]) {
        await page.goto(`${site.origin}/health`);
        expect(await page.evaluate(`fetch("${path}").then((response) => response.text())`)).to.equal(UPLOADED);
        const clicking = page.evaluate(
          `Object.assign(document.createElement("a"), { href: "${path}", download: "setup.exe" }).click()`,
        );
        const [download] = await Promise.all([page.waitForEvent("download"), clicking]);
        expect(await download.failure(), path).not.to.equal(null);
        expect((await page.goto(site.origin + path))?.status(), path).to.equal(403);
      }
    } finally {
      await browser.close();
      await site.stop();
    }
  });
});
