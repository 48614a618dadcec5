import { readFileSync } from "node:fs";
import { expect } from "chai";
import { fileIdOf } from "../../../protocol/files/blocks";
import { audit } from "./audit";
import { act, button, link, see, useWallet } from "./holder";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";

describe("Web app: file storage page", () => {
  it("prompts the user to stake COS for storage, then uploads, downloads and removes a file", async () => {
    const browser = await startBrowser();
    const { webApp } = await playground();
    const { page, leave } = await newPerson(browser, webApp.url, "phone");
    const buffer = Buffer.alloc(3e6, "alert(1);");
    try {
      await useWallet(page);
      await page.goto("/files");
      await link(page, "Stake COS").click();
      await page.getByLabel("COS to stake").fill("100");
      await act(button(page, /^Stake \d/));
      await page.goto("/files");
      await see(page, "Storage used: 0 B of 100 MiB");
      await page.getByLabel("File, up to").setInputFiles({ name: "a.js", mimeType: "text/javascript", buffer });
      await act(button(page, "Upload"));
      await page.locator(".positions").getByText("a.js").waitFor();
      const [download] = await Promise.all([page.waitForEvent("download"), link(page, "Download").click()]);
      expect(buffer.equals(readFileSync(await download.path()))).to.equal(true);
      expect(download.suggestedFilename()).to.equal("a.js");
      // This site does not seed, so a magnet link would find no peer.
      expect(await link(page, "Magnet link").count()).to.equal(0);
      const [torrent] = await Promise.all([page.waitForEvent("download"), link(page, "Torrent file").click()]);
      expect(readFileSync(await torrent.path(), "latin1")).to.include(`${webApp.filesOrigin}/files/`);
      await audit(page, "files");
      await page.reload();
      await see(page, "a.js");
      // Another browser has no note of the name.
      const { cid } = fileIdOf(buffer);
      await page.evaluate(`localStorage.removeItem(Object.keys(localStorage).find((key) => key.endsWith("${cid}")))`);
      await page.reload();
      await see(page, `Unnamed file ${cid.slice(-6)}`);
      await act(button(page, "Remove file"));
      await see(page, "Storage used: 0 B");
      await leave();
    } finally {
      await browser.close();
    }
  });
});
