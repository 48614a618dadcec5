import { parseEther } from "ethers";
import type { Locator, Page } from "playwright-core";
import { expectStillAfter } from "./layoutShift";

/** Time for what relayers and sequencer do on a busy machine. */
export const SLOW = { timeout: 120_000 } as const;

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });
export const region = (page: Page, name: string): Locator => page.getByRole("region", { name, exact: true });
export const position = (page: Page, title: string | RegExp): Locator =>
  page.locator(".positions li").filter({ has: page.getByRole("heading", { name: title }) });

/** Waits for a text. */
export const see = (within: Page | Locator, text: string | RegExp): Promise<void> =>
  within.getByText(text).first().waitFor();

/** Confirms a review, and does not wait for what follows. Use it for a wager, or for a payment that stays pending. */
export const confirm = (page: Page): Promise<void> => button(page.getByRole("dialog"), "Confirm").click();

/** Confirms a review, waits until the action has ended or needs another review, and expects that the page stays still. */
export const confirmPayment = (page: Page): Promise<void> =>
  expectStillAfter(page, async () => {
    await confirm(page);
    await page.locator(".progress-sheet").waitFor({ state: "detached" });
  });

/** Clicks a button and confirms its review, as `confirmPayment` does. The action may fail. */
export async function pay(target: Locator): Promise<void> {
  await target.click();
  await confirmPayment(target.page());
}

/**
 * Clicks a button, confirms a review if there is one, waits until the action is done, and expects that the page stays
 * still. Throws the page's error message if the action fails.
 */
export function act(target: Locator): Promise<void> {
  const page = target.page();
  return expectStillAfter(page, async () => {
    await target.click();
    await page.locator("dialog, .toast, button + .problem").first().waitFor(SLOW);
    if (await page.getByRole("dialog").isVisible()) await confirm(page);
    const outcome = await page
      .locator(".toast, button + .problem")
      .first()
      .innerText(SLOW)
      .catch(async (cause: unknown) => {
        throw new Error(`The action never finished. The page shows:\n${await page.locator("body").innerText()}`, {
          cause,
        });
      });
    if (!outcome.startsWith("Done")) throw new Error(outcome);
  });
}

export const link = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("link", { name, exact: true });

/** Returns the list of tokens and items in one place on the wallet's page. */
export const balance = (page: Page, title: string): Locator =>
  page.getByRole("list", { name: "Balances" }).locator("> li", { hasText: title });

/** Opens a tab, and a page in it. */
export async function open(page: Page, tab: "Earn" | "Wallet", below?: string): Promise<void> {
  await link(page.getByRole("navigation", { name: "Main" }), tab).click();
  if (below !== undefined) await link(page.getByRole("main"), below).click();
}

/** Waits for an entry in a person's inbox. It uses a second tab, so that `page` stays where it is. */
export async function seeInInbox(page: Page, text: string | RegExp): Promise<void> {
  const tab = await page.context().newPage();
  await tab.goto("/inbox");
  await see(tab.locator(".cards, .positions"), text);
  await tab.close();
}

/** Returns the address that is signed in. */
export const accountOf = async (page: Page): Promise<string> =>
  (await page.locator("[data-account]").getAttribute("data-account")) ?? "";

/** Signs in by a wallet, and gets coins for it; returns its address. */
export async function useWallet(page: Page, name = "Test wallet"): Promise<string> {
  await page.goto("/wallet/add");
  await button(page, "Sign in").click();
  await button(page, name).click();
  await act(button(page, "Get test funds"));
  return accountOf(page);
}

export async function delegate(page: Page, amount: string, validator?: string): Promise<void> {
  await open(page, "Earn", "Validators");
  await page.getByLabel("COS to delegate").fill(amount);
  await page
    .getByRole("radio", { name: validator?.slice(0, 8) ?? "APR" })
    .first()
    .check();
  await act(button(page, /^Delegate/));
}

/** Fills in the bridge's form, and returns its button. @param way Such as `COS: Home → Remote`. */
export async function fillBridge(page: Page, way: string, amount: string): Promise<Locator> {
  const [token = "", from = "", to = ""] = way.split(/: | → /);
  await open(page, "Wallet", "Bridge");
  for (const [name, option] of Object.entries({ From: from, To: to, Token: token })) {
    await page.getByRole("combobox", { name, exact: true }).selectOption(option);
  }
  await see(page, /^Balance: [\d,.]+ \w+$/);
  await page.getByLabel("Amount").fill(amount);
  return page.locator("form.action > .primary");
}

/** Withdraws all BNB, to the account's own address by default; returns the amount, and what is to arrive. */
export async function withdraw(page: Page, to = ""): Promise<readonly [bigint, bigint]> {
  await page.goto("/wallet/cash-out");
  await page.getByLabel("Recipient").fill(to);
  await button(page, "Max").click();
  const amount = await page.getByLabel("Amount").inputValue();
  await button(page, /^Withdraw \d/).click();
  const [arrives = ""] = (await page.locator("dialog dd").nth(1).innerText()).split(" ");
  await confirmPayment(page);
  await position(page, "Withdrawal of").waitFor();
  return [parseEther(amount), parseEther(arrives)];
}

/** Sends the bridge's form, which leads to the list of transfers. */
export async function sendAcross(send: Locator): Promise<void> {
  await pay(send);
  await send.page().waitForURL(/\/wallet$/);
}

/** Waits as a visitor who is there: lists follow the index only while somebody touches the page. */
export async function whileWatching(page: Page, waiting: Promise<unknown>): Promise<void> {
  const timer = setInterval(() => page.keyboard.press("Shift").catch(() => undefined), 1_000);
  await waiting.finally(() => clearInterval(timer));
}
