import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { SLOW, act, button, delegate, fillBridge, link, open, position, see, useWallet, whileWatching } from "./holder";
import { newPerson, startBrowser, type DEVICES } from "./person";
import { playground } from "./playground";
import { boardOf, meet } from "./table";
import { COUNT_DRAWING, WEBGL } from "./world";

const FOLDER = join(__dirname, "../../../docs/pictures");

/** Script with which the processor draws the world as a GPU does, and takes its time for that. */
const WITH_GPU = `{
  const [gl, { getContext }, now] = [WebGL2RenderingContext.prototype, HTMLCanvasElement.prototype, performance.now.bind(performance)];
  const { getParameter } = gl;
  gl.getParameter = function (name) { return name === 0x9246 ? "GPU" : getParameter.call(this, name); };
  HTMLCanvasElement.prototype.getContext = function (kind, options) {
    return getContext.call(this, kind, { ...options, failIfMajorPerformanceCaveat: false });
  };
  performance.now = () => now() / 10;
}`;

/** Opens the plaza, and waits until it is drawn. */
async function enterWorld(page: Page): Promise<void> {
  for (const script of [WITH_GPU, COUNT_DRAWING]) await page.addInitScript(script);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("/world");
  await page.getByRole("textbox", { name: "Say" }).waitFor();
  await page.waitForFunction(() => Reflect.get(globalThis, "drawing").frames > 1, undefined, SLOW);
}

/** Entry point of `npm run pictures`: takes the documents' pictures of players and holders. */
async function main(): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  const [browser, { webApp, seed, stockShop, stop }] = await Promise.all([startBrowser(WEBGL), playground()]);
  const person = (device: keyof typeof DEVICES, colorScheme: "light" | "dark") =>
    newPerson(browser, webApp.url, device, "prf", colorScheme);
  const desktop = await person("desktop", "light");
  const evening = await person("desktop", "dark");
  const morning = await person("phone", "light");
  const take = async ({ page }: typeof desktop, name: string): Promise<void> => {
    await page.waitForTimeout(600);
    await page.screenshot({ path: join(FOLDER, `${name}.png`) });
  };

  await stockShop();
  const [first, second] = await meet(evening.page, morning.page, "liars-dice");
  const visitor = await person("phone", "light");
  for (const { page } of [desktop, visitor]) {
    await page.goto("/");
    for (const text of ["2 playing", "Quest:"]) await whileWatching(page, see(page, text));
  }
  await take(desktop, "home-desktop-light");
  await visitor.page.emulateMedia({ colorScheme: "dark" });
  await link(visitor.page, "Play Heist now").click();
  await boardOf(visitor.page).getByRole("button", { name: "Send 4" }).waitFor();
  await take(visitor, "heist-phone-dark");
  await boardOf(first).getByRole("button", { name: /^Bid/ }).click();
  await boardOf(second).getByRole("button", { name: "Liar!" }).click();
  await boardOf(morning.page).getByRole("button", { name: "Next round", disabled: false }).waitFor();
  await take(evening, "dice-desktop-dark");

  const holder = await person("desktop", "light");
  const mobile = await person("phone", "dark");
  await useWallet(holder.page);
  await open(holder.page, "Earn", "Nodes");
  await act(button(holder.page, /^Stake 1 BNB/));
  await delegate(holder.page, "1000");
  await holder.page.setViewportSize({ width: 1280, height: 900 });
  await holder.page.goto("/earn/validators");
  await position(holder.page, "delegated to").waitFor();
  await take(holder, "earn-desktop-light");
  await useWallet(mobile.page);
  await mobile.page.goto("/wallet");
  await see(mobile.page, "110 BNB");
  await take(mobile, "wallet-phone-dark");
  await fillBridge(mobile.page, "GOLD: Home → Remote", "40");
  await see(mobile.page, "Simulation passed on both chains");
  await take(mobile, "bridge-phone-dark");

  await seed("world");
  const walker = await person("desktop", "dark");
  // The first visitor walks away before the second arrives, because two visitors in one place step aside at random.
  await enterWorld(walker.page);
  await walker.page.mouse.click(790, 475);
  await button(walker.page, /^Sit down/).waitFor(SLOW);
  await enterWorld(holder.page);
  await walker.page.getByPlaceholder("1 nearby").waitFor(SLOW);
  await walker.page.getByRole("textbox", { name: "Say" }).fill("A round, anybody?");
  await walker.page.keyboard.press("Enter");
  await see(holder.page, "A round, anybody?");
  await holder.page.waitForTimeout(10_000);
  await take(holder, "world-desktop-light");

  await browser.close();
  await stop();
}

main().catch((error: unknown) => {
  console.error(error);
  // The browser and the network would keep this process running.
  process.exit(1);
});
