import { createSocket } from "node:dgram";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import type { Browser, Page } from "puppeteer-core";
import { blocksOf } from "../../../../protocol/files/blocks";
import { ensureBuilt } from "../../../../tools/build/targets.cjs";
import { startOriginsScene, type OriginsScene } from "../../../support/scenes/originsScene";
import { until } from "../../../support/until";
import { findChromium } from "../../browser/chromium";
import { engineBoard } from "../../browser/engineBoard";
import { startFirefox } from "../../browser/firefox";
import { SLOW } from "../../browser/holder";

// These tests use Puppeteer, because Playwright cannot drive an unmodified Firefox.

const BOARD = readFileSync(join(__dirname, "../../browser/hostileBoard.html"));

async function startChromium(): Promise<Browser> {
  const executablePath = findChromium();
  if (executablePath === undefined) {
    throw new Error("no browser: install Chromium, or name it in the variable CHROMIUM");
  }
  const args = ["--site-per-process", ...(process.getuid?.() === 0 ? ["--no-sandbox"] : [])];
  // Puppeteer sends its own functions to the browser as text, so `tsx` must not convert it to CommonJS.
  const { launch } = await import("puppeteer-core");
  return launch({ executablePath, headless: "shell", args, timeout: SLOW.timeout });
}

/** What a board has reported to the page. The board sends these messages only for the tests. */
interface Report {
  readonly type: string;
  readonly value?: unknown;
}

for (const [name, start] of Object.entries({ Chromium: startChromium, Firefox: startFirefox })) {
  describe(`Game board sandbox in ${name}`, () => {
    let browser: Browser;
    let page: Page;
    let site: OriginsScene;
    let foreign = "";
    /** Everything that has reached the foreign server. */
    const leaks: string[] = [];
    const server = createServer(({ url = "" }, response) => response.end(`${leaks.push(url)}`));
    // Only Chromium can block WebRTC. See docs/security/known-issues/sites.md.
    const stun = createSocket("udp4").on("message", () => name === "Chromium" && leaks.push("WebRTC"));

    const untilInPage = (condition: string) => page.waitForFunction(condition, { polling: 50 });
    const reports = async (type: string): Promise<readonly unknown[]> =>
      ((await page.evaluate("reports")) as Report[]).filter((each) => each.type === type).map(({ value }) => value);
    const report = async (type: string, count = 1): Promise<unknown> => {
      await untilInPage(`reports.filter(({ type }) => type === "${type}").length >= ${count}`);
      return (await reports(type))[count - 1];
    };
    /** Calls a function of the board in the visible frame, or in the hidden frame of the practice bot. */
    const call = (command: string, args: readonly unknown[] = [], box = ".board") =>
      page.evaluate(
        `document.querySelector("${box} iframe").contentWindow.postMessage(${JSON.stringify({ command, args })}, "*")`,
      );
    const press = async (text: string): Promise<void> => {
      const button = `[...document.querySelectorAll("button:enabled")].find((each) => each.textContent === "${text}")`;
      await untilInPage(button);
      await page.evaluate(`${button}.click()`);
    };
    const withoutFrames = () => untilInPage('document.querySelector("iframe") === null');
    const openPage = async (): Promise<void> => {
      page = await browser.newPage();
      page.setDefaultTimeout(SLOW.timeout);
      await page.evaluateOnNewDocument(
        'if (self === top) { window.reports = []; addEventListener("message", ({ data }) => reports.push(data)); }',
      );
    };

    before(async () => {
      server.on("upgrade", (_request, socket) => socket.destroy(void leaks.push("socket")));
      await Promise.all([
        once(server.listen(0, "127.0.0.1"), "listening"),
        once(stun.bind(0, "127.0.0.1"), "listening"),
      ]);
      foreign = `127.0.0.1:${(server.address() as AddressInfo).port}`;
      site = await startOriginsScene(await ensureBuilt("web"), BOARD);
      browser = await start();
      await openPage();
    });
    after(async () => {
      await Promise.all([browser.close(), site.stop()]);
      server.close();
      stun.close();
    });
    beforeEach(async () => {
      await page.bringToFront();
      await page.goto(`${site.origin}/play/7?bot`);
      await report("table");
      await report("bot");
    });

    it("blocks a malicious board's access to the site and the network, and closes the board if it navigates away [WEBAPP-11]", async () => {
      await call("attack", [foreign, `127.0.0.1:${stun.address().port}`]);
      expect(await report("attack")).to.deep.equal([]);
      await call("leave", [`http://${foreign}/boards/${site.cid}`], ".bot");
      await call("leave", [`${site.filesOrigin}/boards/${site.cid}?again`]);
      await untilInPage('document.querySelector(".board iframe") === null');
      expect(leaks).to.deep.equal([]);
    });

    it("shows download progress for a large board, resumes a failed download, and runs the board and its assets in the sandbox [WEBAPP-11]", async () => {
      const board = await engineBoard();
      const large = await startOriginsScene(await ensureBuilt("web"), board);
      // Firefox does not always report a tab's navigation to another site, so this site gets its own tab.
      const previous = page;
      await openPage();
      try {
        let respond = (_status: number): void => undefined;
        large.withheld.set(
          blocksOf(board)[1]?.cid ?? "",
          new Promise((resolve) => {
            respond = resolve;
          }),
        );
        await page.goto(`${large.origin}/play/7?bot`);
        await untilInPage('document.querySelector(".board progress")?.value === 66');
        respond(404);
        large.withheld.clear();
        await press("Resume download");
        expect(await report("table")).to.deep.include({ names: ["You", "Bot"], canPlay: true });
        await report("bot");
        await untilInPage('document.querySelector(".board-loading") === null');
        await call("useAssets");
        expect(await report("useAssets")).to.deep.equal({ result: 42, seconds: 1, font: "loaded", bytes: 2_000_000 });
        await call("attack", [foreign, `127.0.0.1:${stun.address().port}`]);
        expect(await report("attack")).to.deep.equal([]);
        await call("leave", [`${large.filesOrigin}/boards/${large.cid}?loader&again`]);
        await untilInPage('document.querySelector(".board iframe") === null');
        expect(leaks).to.deep.equal([]);
      } finally {
        await Promise.all([page.close(), large.stop()]);
        page = previous;
      }
    });

    it("keeps the site's toolbar visible above a full-screen board, and exits full screen when the player leaves the table [WEBAPP-11]", async () => {
      await page.click('[aria-label="Full screen"]');
      await untilInPage(`document.querySelector('[aria-label="Full screen"][aria-pressed=true]')`);
      const isBarVisible = `{
        const [bar, frame] = [".table-bar", ".board iframe"].map((each) => document.querySelector(each));
        const { top, bottom } = bar.getBoundingClientRect();
        document.fullscreenElement.contains(bar) && top >= 0 && bottom > top && bottom <= frame.getBoundingClientRect().top;
      }`;
      expect(await page.evaluate(isBarVisible)).to.equal(true);
      await call("attack", [foreign, `127.0.0.1:${stun.address().port}`]);
      expect(await report("attack")).to.deep.equal([]);
      await page.evaluate('document.querySelector(".table-bar a").click()');
      await untilInPage("document.fullscreenElement === null");
    });

    it("responds with 403 if a board is opened as a top-level page [WEB-11]", async () => {
      // The browser has just cached this board for its frame.
      const statuses: number[] = [];
      const record = ({ url, headers }: IncomingMessage, response: ServerResponse): void => {
        if (url?.startsWith("/boards/") && headers["sec-fetch-dest"] === "document") {
          response.once("finish", () => statuses.push(response.statusCode));
        }
      };
      site.web.server.on("request", record);
      for (const [at, origin] of [site.filesOrigin, site.origin].entries()) {
        // Firefox does not always report a navigation to a sandboxed page, so this waits for the server's response.
        (await browser.newPage()).goto(`${origin}/boards/${site.cid}`).catch(() => undefined);
        await until("the response arrives", async () => statuses.length > at, SLOW);
      }
      expect(statuses).to.deep.equal([403, 403]);
    });

    it("unloads the board while the recovery phrase field is open, then restores the game state and the board's private move data [WEBAPP-16]", async () => {
      await call("ask", [{ type: "play", move: "0x04", note: "0x5ec7" }]);
      const position = await report("table", 2);
      expect(position).to.include({ note: "0x5ec7" });
      await press("Sign in");
      await untilInPage('document.querySelector("dialog button")');
      await press("Use my recovery phrase");
      await withoutFrames();
      await page.click("dialog textarea");
      await page.keyboard.type("a secret");
      expect(await page.evaluate('document.querySelector("dialog textarea").value')).to.equal("a secret");
      await press("Cancel");
      expect(await report("table", 3)).to.deep.equal(position);
    });

    it("unloads the board when any text field appears on the page, so that it cannot capture keystrokes [WEBAPP-16]", async () => {
      await page.evaluate('document.body.append(Object.assign(document.createElement("div"), { id: "added" }))');
      const fields = ['<input id="field">', '<p id="field" contenteditable>&nbsp;</p>'];
      for (const [round, html] of fields.entries()) {
        await page.evaluate(`added.hidden = true; added.innerHTML = '${html}'`);
        for (const box of [".board", ".bot"]) await call("grab", [], box);
        await report("grab", 2 * round + 2);
        await page.evaluate("added.hidden = false");
        await withoutFrames();
        await page.click("#field");
        await page.keyboard.type("secret");
        expect(await page.evaluate("field.value ?? field.textContent")).to.include("secret");
        await page.evaluate("field.remove()");
        await Promise.all([report("table", round + 2), report("bot", round + 2)]);
      }
      expect(await reports("key")).to.deep.equal([]);
    });

    it("keeps a board that grabs the focus from capturing keys while a dialog is open [WEBAPP-16]", async () => {
      await page.click(".board");
      await call("grab");
      await report("grab");
      await press("Sign in");
      await untilInPage('document.querySelector("dialog button")');
      await withoutFrames();
      await page.keyboard.press("Escape");
      await report("table", 2);
      expect(await reports("key")).to.deep.equal([]);
    });

    it("keeps the page responsive while a board runs a busy loop [WEBAPP-11]", async () => {
      await call("spin");
      await press("Sign in");
      await untilInPage('document.querySelector("dialog button")');
      expect(await reports("spin")).to.deep.equal([]);
    });
  });
}
