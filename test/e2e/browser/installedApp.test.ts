import { EventEmitter, on } from "node:events";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import type { Upload } from "../../../runtime/http/httpRequest";
import { runUntilStopped } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { startPush } from "../../../services/push/startPush";
import { loadSiteConfig } from "../../../services/supervisor/siteConfig";
import { PushDevice } from "../../support/pushDevice";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { audit, picture } from "./audit";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";
import { bySeats, chooseTable, follow, mark } from "./table";
import { SLOW, button, whileWatching } from "./holder";

const CONTROLLED = "navigator.serviceWorker.ready.then(({ active }) => active.scriptURL)";

/** A script that replaces the browser's connection to its vendor, which the tests cannot reach. */
const subscribeAs = ({ target }: PushDevice): string => `{
  const bytesOf = (text) => Uint8Array.fromBase64(text, { alphabet: "base64url" }).buffer;
  const { endpoint, keys } = ${JSON.stringify(target)};
  const current = () => localStorage.siteKey && {
    endpoint,
    options: { applicationServerKey: bytesOf(localStorage.siteKey) },
    getKey: (name) => bytesOf(keys[name]),
    unsubscribe: async () => delete localStorage.siteKey,
  };
  if (window === top) {
    Notification.requestPermission = async () => "granted";
    PushManager.prototype.getSubscription = async () => current() ?? null;
    PushManager.prototype.subscribe = async ({ applicationServerKey }) => ((localStorage.siteKey = applicationServerKey), current());
  }
}`;

/** Starts a second push service for the site, whose messages arrive here instead of at a vendor. */
async function startListeningService({ site }: Playground, device: PushDevice) {
  const vendor = new EventEmitter();
  const log = createLog({ operator: "push", level: "warn" }, process.stderr);
  const request = async (_url: URL, _signal: AbortSignal, { body }: Upload) => {
    vendor.emit("message", device.decrypt(body));
    return { status: 201, body: Readable.from([]) };
  };
  const store = { sqlite: join(temporaryFolder("push-"), "push.sqlite") };
  const { address, parts, closables } = await startPush({ ...loadSiteConfig(site.config).push, port: 0, store }, log, {
    request,
  });
  const messages = on(vendor, "message");
  const running = runUntilStopped(parts, closables, { log, drainMs: 5_000, signals: vendor });
  return {
    address,
    next: async (): Promise<string> => (await messages.next()).value?.[0],
    stop: () => {
      vendor.emit("SIGTERM");
      return running;
    },
  };
}

/** Gives a message to the page's service worker as the vendor would, and returns the notification that it shows. */
async function deliver(page: Page, data: string): Promise<unknown> {
  const [worker] = page.context().serviceWorkers();
  return worker?.evaluate(`new Promise((resolve) => {
    registration.getNotifications = async () => [];
    registration.showNotification = async (title, { tag }) => resolve([title, tag]);
    const event = new PushEvent("push", { data: ${JSON.stringify(data)} });
    event.waitUntil = () => undefined;
    dispatchEvent(event);
  })`);
}

describe("Web app: installation and push notifications", () => {
  let browser: Browser;
  let local: Playground;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  after(() => browser.close());

  it("serves icons of the declared sizes, shows an offline page, and never caches the app in the service worker", async () => {
    const person = await newPerson(browser, local.webApp.url, "phone");
    const { page, context } = person;
    await page.goto("/");
    expect(await page.evaluate(CONTROLLED)).to.match(/service-worker\.js\?en$/);
    const { icons } = await (await page.request.get("/manifest.webmanifest")).json();
    for (const { src, sizes } of [...icons, { src: "/icon-180.png", sizes: "180x180" }]) {
      const file = await (await page.request.get(src)).body();
      expect(`${file.readUInt32BE(16)}x${file.readUInt32BE(20)}`).to.equal(sizes);
    }
    await context.route("**/help", (route) => route.abort());
    await context.setOffline(true);
    await page.goto("/help");
    await page.getByRole("heading", { name: "You are offline" }).waitFor();
    await audit(page, "offline");
    await context.unrouteAll();
    await context.setOffline(false);
    await page.getByRole("link", { name: "Try again" }).click();
    await page.getByRole("navigation").first().waitFor();
    expect(await page.evaluate("caches.keys()")).to.deep.equal([]);
    await person.leave();
  });

  it("activates a new service worker only after all open pages are closed", async () => {
    const person = await newPerson(browser, local.webApp.url);
    const { page, context } = person;
    await page.goto("/help");
    await page.evaluate(CONTROLLED);
    await page.evaluate('localStorage.language = "zh-Hans"');
    const [next] = await Promise.all([context.waitForEvent("serviceworker"), page.reload()]);
    const state = (): Promise<string> => next.evaluate("serviceWorker.state");
    await until("the new service worker is installed", async () => /^(installed|activat)/.test(await state()), SLOW);
    await page.reload();
    expect(await page.evaluate(CONTROLLED)).to.match(/\?en$/);
    await page.close();
    await until("the new service worker is activated", async () => (await state()) === "activated", SLOW);
    await person.leave();
  });

  it("sends a push notification when a player's invitation is accepted and when it is the player's turn", async () => {
    const device = new PushDevice();
    const host = await newPerson(browser, local.webApp.url, "phone");
    const invitee = await newPerson(browser, local.webApp.url);
    expect(await (await host.page.request.get("/push")).json()).to.have.keys("publicKey", "expiresAt");
    const service = await startListeningService(local, device);
    try {
      await host.context.addInitScript(subscribeAs(device));
      await host.page.route(/\/push(\/|$)/, async (route) => {
        const url = service.address + new URL(route.request().url()).pathname;
        await route.fulfill({ response: await route.fetch({ url }) });
      });
      await chooseTable(host.page, "tic-tac-toe");
      await pressAsPlayer(host.page, "Invite a friend");
      const link = await host.page.locator("[data-invitation]").innerText();
      await host.page.getByRole("button", { name: "Notify me on my turn" }).click();
      await host.page.getByRole("button", { name: "Turn notifications off" }).waitFor();
      await picture(host.page, "notifications");
      // If the host stayed on the page, the game would start at once, and there would be no reason to call them.
      await host.page.goto("/help");
      await follow(invitee.page, link);
      expect(await deliver(host.page, await service.next())).to.deep.equal([
        "Your opponent is here",
        new URL(link).pathname,
      ]);

      await whileWatching(invitee.page, host.page.goto(link));
      await button(host.page, "I’m ready").click();
      const [first, second] = await bySeats(host.page, invitee.page);
      if (first === invitee.page) await mark(first, 8);
      expect(await deliver(host.page, await service.next())).to.deep.equal([
        "Your move",
        new URL(host.page.url()).pathname,
      ]);
      const moves = first === host.page ? [8, 0, 7, 1, 6] : [0, 7, 1, 6];
      for (const [at, cell] of moves.entries()) await mark((at + moves.length) % 2 === 1 ? first : second, cell);
    } finally {
      await service.stop();
    }
    await Promise.all([host.leave(), invitee.leave()]);
  });
});
