import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import type { Browser, Page } from "playwright-core";
import { keyOfWords, wordsOfEntropy } from "../../../sdk/keys/recoveryWords";
import { createGame, openStudio, run } from "../../support/processes/studio";
import { picture } from "./audit";
import { startBrowser } from "./person";

/** A second page of the game, which makes a key from recovery words. */
const KEYS_PAGE = `<!doctype html><p></p><script type="module">
import { keyOfWords, wordsOfEntropy } from "cos-gamenet/keys";
document.querySelector("p").textContent = await keyOfWords(wordsOfEntropy(new Uint8Array(16)));
</script>`;

describe("A created game, with the packed SDK", () => {
  let browser: Browser;
  let server: ChildProcess;
  let page: Page;

  before(async () => {
    const game = createGame(openStudio(), "my-game");
    run(game, "npm", "run", "compile");
    writeFileSync(join(game, "keys.html"), KEYS_PAGE);
    const PATH = [join(game, "node_modules/.bin"), process.env.PATH].join(delimiter);
    const env = { ...process.env, PATH, BROWSER: "none", NO_COLOR: "1" };
    const args = ["--import", "tsx", "scripts/start.ts"];
    server = spawn(process.execPath, args, { cwd: game, env, stdio: ["ignore", "pipe", "inherit"] });
    browser = await startBrowser();
    page = await browser.newPage();
    await page.goto(await addressOf(server));
  });

  after(async () => {
    await browser?.close();
    if (server?.exitCode !== null) return;
    server.kill();
    await once(server, "exit");
  });

  it("is played to its end by two players at one screen, on the local chain", async () => {
    for (let left = 21; left > 0; left -= 3) {
      const player = left % 2 === 1 ? "Alice" : "Bob";
      await page.getByText(`${player}, it is your turn.`).waitFor();
      if (left === 12) await picture(page, "created-game");
      await page.getByRole("button", { name: "Take 3" }).click();
    }
    await page.getByText("Alice has won 2.0 coins.").waitFor();
  });

  it("has keys in the page, without a wallet", async () => {
    await page.goto(new URL("/keys.html", page.url()).href);
    await page.getByText(await keyOfWords(wordsOfEntropy(new Uint8Array(16)))).waitFor();
  });
});

/** Returns the page's address, which Vite prints once it serves. */
async function addressOf({ stdout }: ChildProcess): Promise<string> {
  if (stdout === null) throw new Error("the output is not read");
  return new Promise((resolve, reject) => {
    const lines = createInterface(stdout);
    lines.on("line", (line) => {
      const address = /Local: +(http:\S+)/.exec(line)?.[1];
      if (address !== undefined) resolve(address);
    });
    lines.once("close", () => reject(new Error("the server has ended")));
  });
}
