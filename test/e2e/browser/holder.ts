import type { Locator, Page } from "playwright-core";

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

/** Confirms the review of a payment. */
export const confirm = (page: Page): Promise<void> => button(page.getByRole("dialog"), "Confirm").click();

/** Clicks a button and confirms its review. */
export async function pay(target: Locator): Promise<void> {
  await target.click();
  await confirm(target.page());
}

/** Clicks a button, confirms a review if there is one, and waits until the action is done; throws the page's words if it fails. */
export async function act(target: Locator): Promise<void> {
  await target.click();
  await target.page().locator("dialog, .toast, button + .problem").first().waitFor(SLOW);
  if (await target.page().getByRole("dialog").isVisible()) await confirm(target.page());
  const outcome = await target.page().locator(".toast, button + .problem").first().innerText(SLOW);
  if (!outcome.startsWith("Done")) throw new Error(outcome);
}

export const open = (page: Page, name: "Pledge" | "Bridge" | "Wallet"): Promise<void> =>
  page.getByRole("navigation", { name: "Main" }).getByRole("link", { name }).click();

/** Connects the test wallet and gets coins for it; returns its address. */
export async function useTestWallet(page: Page): Promise<string> {
  await page.goto("/wallet");
  await button(page, "Test wallet").click();
  await act(button(page, "Get test coins"));
  return page.locator("[data-account]").innerText();
}

export async function delegate(page: Page, amount: string): Promise<void> {
  await page.getByLabel("COS to delegate").fill(amount);
  await page.getByRole("combobox", { name: "Validator" }).selectOption({ index: 1 });
  await act(button(page, /^Delegate/));
}

/** Fills in the bridge's form, and returns its button. */
export async function fillBridge(page: Page, way: string, amount: string): Promise<Locator> {
  await open(page, "Bridge");
  await page.getByLabel("What, and where to").selectOption(way);
  await page.getByLabel("Amount").and(page.getByPlaceholder("You have")).fill(amount);
  return button(page, /^Send/);
}

/** Sends the bridge's form, which becomes the message's page, and goes back to the list of transfers. */
export async function sendAcross(send: Locator): Promise<void> {
  await pay(send);
  await send.page().waitForURL(/\/explorer\/messages\/0x[0-9a-f]{64}$/);
  await open(send.page(), "Bridge");
}
