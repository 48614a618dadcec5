import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { act, button, delegate, fillBridge, open, position, see, useWallet } from "./holder";
import { newPerson, startBrowser, type DEVICES } from "./person";
import { playground } from "./playground";
import { follow, mark, sitDown } from "./table";

const FOLDER = join(__dirname, "../../../docs/pictures");

/** Entry point of `npm run pictures`: takes the documents' pictures of players and holders. */
async function main(): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  const [browser, { pages, stop }] = await Promise.all([startBrowser(), playground()]);
  const person = (device: keyof typeof DEVICES, colorScheme: "light" | "dark") =>
    newPerson(browser, pages.url, device, "prf", colorScheme);
  const [desktop, phone] = [await person("desktop", "light"), await person("phone", "dark")];
  const [evening, morning] = [await person("desktop", "dark"), await person("phone", "light")];
  const take = async ({ page }: typeof desktop, name: string): Promise<void> => {
    await page.waitForTimeout(600);
    await page.screenshot({ path: join(FOLDER, `${name}.png`) });
  };

  await desktop.page.goto("/");
  await take(desktop, "home-desktop-light");
  await follow(phone.page, await sitDown(desktop.page, "tic-tac-toe"));
  for (const [{ page }, cell] of [
    [desktop, 4],
    [phone, 0],
    [desktop, 2],
  ] as const) {
    await mark(page, cell);
  }
  await phone.page.getByText(/^Your move/).waitFor();
  await take(phone, "table-phone-dark");
  await follow(morning.page, await sitDown(evening.page, "liars-dice"));
  await evening.page.getByText(/^Your move/).waitFor();
  await evening.page.getByRole("button", { name: /^Bid/ }).click();
  await morning.page.getByText(/^Your move/).waitFor();
  await take(evening, "dice-desktop-dark");
  await take(morning, "dice-phone-light");

  const [holder, mobile] = [await person("desktop", "light"), await person("phone", "dark")];
  await useWallet(holder.page);
  await open(holder.page, "Earn", "Nodes");
  await act(button(holder.page, /^Lock 1 BNB/));
  await delegate(holder.page, "1000");
  await holder.page.setViewportSize({ width: 1280, height: 900 });
  await holder.page.goto("/earn/validators");
  await position(holder.page, "with validator").waitFor();
  await take(holder, "earn-desktop-light");
  await useWallet(mobile.page);
  await mobile.page.goto("/wallet");
  await see(mobile.page, "110 BNB");
  await take(mobile, "wallet-phone-dark");
  await fillBridge(mobile.page, "GOLD: Home → Away", "40");
  await see(mobile.page, "Tried on both chains");
  await take(mobile, "bridge-phone-dark");

  await browser.close();
  await stop();
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
