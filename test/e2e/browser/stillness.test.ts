import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser, Page } from "playwright-core";
import { until } from "../../support/until";
import { audit, picture } from "./audit";
import { act, button, confirm, link, position, region, see, useWallet } from "./holder";
import { InstalledWallet } from "./installedWallet";
import { TEXT_AFTER_PAYMENT, expectStill, watchLayout } from "./layoutShift";
import { DEVICES, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";

const HALT = { level: "halted", what: "Layer 2 is frozen", meaning: "Nothing moves." };

/** A script that resolves to the text of the page at the moment when a toast appears. */
const TEXT_AT_TOAST = `new Promise((resolve) => {
  const check = () => document.querySelector(".toast") && resolve(document.body.innerText);
  new MutationObserver(check).observe(document.body, { subtree: true, childList: true });
})`;

/** A script that waits for the page to be painted, and resolves to the gap in pixels between the toast and the notice. */
const GAP_BELOW_TOAST = `(async () => {
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const toast = document.querySelector(".toast").getBoundingClientRect();
  const notice = document.querySelector(".halt").getBoundingClientRect();
  return notice.top - toast.bottom;
})()`;

/**
 * A script that presses a position's button, reports a sign-out in another tab, and resolves to true if the button
 * outlasts the press. The events come from one script, so that a busy machine cannot lengthen the press.
 */
const SIGN_OUT_WHILE_PRESSED = `(async () => {
  const pressed = document.querySelector(".positions button");
  pressed.dispatchEvent(new PointerEvent("pointerdown", { bubbles: true }));
  localStorage.removeItem("player");
  dispatchEvent(new StorageEvent("storage", { key: "player" }));
  await new Promise((resolve) => setTimeout(resolve));
  pressed.dispatchEvent(new PointerEvent("pointercancel", { bubbles: true }));
  return pressed.isConnected;
})()`;

describe("Web app: nothing moves under the user's finger, and nothing disappears unread [WEBAPP-25]", () => {
  let browser: Browser;
  let person: Person;
  let page: Page;
  let wallet: InstalledWallet;

  before(async () => {
    browser = await startBrowser();
    const local = await playground();
    person = await newPerson(browser, local.webApp.url, "phone");
    page = person.page;
    wallet = await new InstalledWallet(person.context, local.network).install("Own");
    await useWallet(page, "Own");
  });
  afterEach(async () => {
    wallet.onPrompt = () => undefined;
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.setViewportSize(DEVICES.phone.viewport);
  });
  after(() => person.leave().finally(() => browser.close()));

  /** Holds back the wallet's next prompt, and returns a function that lets the user respond to it. */
  function delayPrompt(): (response?: Promise<void>) => void {
    let respond: (response?: Promise<void>) => void = () => undefined;
    const responded = new Promise<void>((resolve) => {
      respond = resolve;
    });
    // A rejection can come before the prompt that handles it.
    responded.catch(() => undefined);
    wallet.onPrompt = () => responded;
    return respond;
  }

  it("covers the page while a payment is in progress, and reports it only once the page shows it", async () => {
    await page.goto("/earn");
    await page.getByLabel("COS to stake").fill("100");
    const respond = delayPrompt();
    await button(page, /^Stake 100 COS/).click();
    await confirm(page);
    await button(page.getByRole("dialog"), "Hide").waitFor();
    await audit(page, "progress-sheet");
    const text = page.evaluate<string>(TEXT_AT_TOAST);
    respond();
    expect(await text).to.match(/Stake \d+: 100 COS/);
    expect(await page.locator("dialog[open]").count()).to.equal(0);
    await position(page, /Stake \d+: 100 COS/).waitFor();
    await picture(page, "toast");
  });

  it("covers the page after a failed payment until it shows its current data and the error", async () => {
    await page.goto("/earn");
    await page.getByLabel("COS to stake").fill("100");
    const respond = delayPrompt();
    await button(page, /^Stake 100 COS/).click();
    await confirm(page);
    await button(page.getByRole("dialog"), "Hide").waitFor();
    await page.route("**/api/operations", (route) => sleep(500).then(() => route.fulfill({ json: [HALT] })));
    const text = page.evaluate<string>(TEXT_AFTER_PAYMENT);
    respond(Promise.reject({ code: 4001 }));
    expect(await text).to.contain(HALT.what);
    expect(await text).to.contain("You rejected the request in your wallet.");
  });

  it("shows a payment's error in a toast if the user has left its form", async () => {
    await page.goto("/wallet/send");
    await page.getByLabel("Recipient").fill(Wallet.createRandom().address);
    await page.getByLabel("Amount").fill("1");
    const respond = delayPrompt();
    await button(page, /^Send 1 /).click();
    await confirm(page);
    await button(page, "Hide").click();
    await link(page, "Back").click();
    await see(page, "Total balance");
    respond(Promise.reject({ code: 4001 }));
    await see(page.locator(".toast"), "You rejected the request in your wallet.");
  });

  it("shows a payment's error in a toast if the user goes back while the page is loading its new data", async () => {
    await page.goto("/wallet");
    await link(page.locator(".main-actions"), "Send").click();
    await page.getByLabel("Recipient").fill(Wallet.createRandom().address);
    await page.getByLabel("Amount").fill("1");
    const respond = delayPrompt();
    await button(page, /^Send 1 /).click();
    await confirm(page);
    await button(page.getByRole("dialog"), "Hide").waitFor();
    await page.route("**/api/operations", () => undefined);
    const refetch = page.waitForRequest("**/api/operations");
    respond(Promise.reject({ code: 4001 }));
    await refetch;
    await page.goBack();
    await see(page.locator(".toast"), "You rejected the request in your wallet.");
  });

  it("does not move the page when a notice arrives late, shows a toast above it, and lets the user scroll clear of it", async () => {
    const { promise: responded, resolve: respond } = Promise.withResolvers<void>();
    await page.route("**/api/operations", (route) => responded.then(() => route.fulfill({ json: [HALT] })));
    await page.goto("/earn");
    await see(page, "Network totals");
    const readShifts = await watchLayout(page);
    respond();
    await page.getByRole("complementary", { name: "Halted" }).waitFor();
    expectStill(await readShifts(), "after a late notice");
    await audit(page, "late-notice");
    await page.getByLabel("COS to stake").fill("100");
    await act(button(page, /^Stake 100 COS/));
    expect(await page.evaluate<number>(GAP_BELOW_TOAST)).to.be.at.least(0);
    await page.getByRole("contentinfo").getByRole("link", { name: "Settings" }).click();
    await page.waitForURL(/\/account$/);
  });

  it("keeps a toast above a notice that grows after the toast has appeared", async () => {
    await page.route("**/api/operations", (route) => route.fulfill({ json: [HALT] }));
    await page.goto("/earn");
    const notice = page.getByRole("complementary", { name: "Halted" });
    const before = (await notice.boundingBox())!;
    await page.getByLabel("COS to stake").fill("100");
    await act(button(page, /^Stake 100 COS/));
    await page.setViewportSize({ ...DEVICES.phone.viewport, width: 320 });
    const gap = await page.evaluate<number>(GAP_BELOW_TOAST);
    const after = (await notice.boundingBox())!;
    await picture(page, "toast-above-notice");
    expect(after.height, "the height of the wrapped notice").to.be.above(before.height);
    expect(gap).to.be.at.least(0);
  });

  it("raises a toast when a notice appears, and lowers it again when the notice disappears", async () => {
    await page.route("**/api/operations", (route) => route.fulfill({ json: [HALT] }));
    await page.goto("/earn");
    const notice = page.locator(".halt");
    await notice.evaluate((element) => element.toggleAttribute("hidden", true));
    await page.getByLabel("COS to stake").fill("100");
    await act(button(page, /^Stake 100 COS/));
    const toast = page.locator(".toast");
    const before = (await toast.boundingBox())!;
    await notice.evaluate((element) => element.toggleAttribute("hidden", false));
    expect(await page.evaluate<number>(GAP_BELOW_TOAST)).to.be.at.least(0);
    await notice.evaluate((element) => element.toggleAttribute("hidden", true));
    await until("the toast is back in its place", async () => (await toast.boundingBox())?.y === before.y);
  });

  it("keeps a toast above a notice on a phone with a home indicator", async () => {
    const session = await person.context.newCDPSession(page);
    await page.route("**/api/operations", (route) => route.fulfill({ json: [HALT] }));
    await page.goto("/earn");
    await page.getByLabel("COS to stake").fill("100");
    await act(button(page, /^Stake 100 COS/));
    await session.send("Emulation.setSafeAreaInsetsOverride", { insets: { bottom: 34 } });
    const gap = await page.evaluate<number>(GAP_BELOW_TOAST);
    await picture(page, "toast-above-home-indicator");
    await session.send("Emulation.setSafeAreaInsetsOverride", { insets: {} });
    expect(gap).to.be.at.least(0);
  });

  it("keeps the wallet's buttons in place when its totals become longer than a line, and cuts off no amount", async () => {
    await page.goto("/wallet");
    const totals = region(page, "Total").getByText(/^\+ .*COS/);
    await totals.waitFor();
    const actions = page.locator(".main-actions");
    const before = await actions.boundingBox();
    await totals.evaluate((line) => line.append(" · 1,234.5678 GOLD".repeat(5)));
    expect(await actions.boundingBox()).to.deep.equal(before);
    await audit(page, "long-totals");
  });

  it("keeps a pressed button in place until it is released, even if the page's data changes", async () => {
    await page.goto("/earn");
    const unstake = button(page, /^Unstake/).first();
    await unstake.waitFor();
    const isKept = await page.evaluate<boolean>(SIGN_OUT_WHILE_PRESSED);
    expect(isKept).to.equal(true);
    await unstake.waitFor({ state: "detached" });
  });
});
