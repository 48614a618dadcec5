import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { around } from "../../../web/src/features/world/land/grid";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { png, stack } from "../../support/world/models";
import { StaticFileServer } from "../../support/world/staticFileServer";
import { expectAccessible } from "./audit";
import { SLOW, button, see } from "./holder";
import { DEVICES, startBrowser } from "./person";
import { playground } from "./playground";
import { COUNT_DRAWING, WEBGL, atRest, drawingOf, travel } from "./world";

/** Meta's emulation of a headset. */
const HEADSET = `${readFileSync(join(__dirname, "../../../node_modules/iwer/build/iwer.min.js"), "utf8")};
  globalThis.headset = new IWER.XRDevice(IWER.metaQuest3, { stereoEnabled: true });
  headset.installRuntime({ forceInstall: true });`;
const TRIANGLES = 1_000;

describe("world.html: standalone viewer with a third-party file server", () => {
  const file = join(temporaryFolder("world-"), "world.html");
  let browser: Browser;
  let host: StaticFileServer;
  let page: Page;
  const errors: string[] = [];

  before(async () => {
    const response = await fetch(`${(await playground()).webApp.url}/world.html`);
    expect(response.headers.get("content-disposition")).to.equal("attachment");
    writeFileSync(file, await response.text());
    [browser, host] = await Promise.all([startBrowser(WEBGL), StaticFileServer.start()]);
    // A model of its own for each parcel, so that nothing is shared.
    for (const [at, { x, y }] of around({ x: 50, y: 50 }, 10).entries()) {
      host.build(x, y, [host.pin(stack({ count: TRIANGLES, size: 0.05 + at / 1e5, image: png(64) }))]);
    }
  });
  afterEach(async () => {
    await page.context().close();
    expect(errors.splice(0)).to.deep.equal([]);
  });
  after(() => browser.close().finally(() => host.stop()));

  async function visit(at: string, script = ""): Promise<void> {
    page = await (await browser.newContext(DEVICES.phone)).newPage();
    page.setDefaultTimeout(SLOW.timeout);
    page.on("pageerror", ({ message }) => errors.push(message));
    await page.addInitScript(COUNT_DRAWING + script);
    await page.goto(`${pathToFileURL(file)}#servers=${host.origin}&at=${at}`);
  }

  it("uses about as much memory after 100 parcels as after 25, and stops drawing when idle [WORLD-8]", async () => {
    host.asked.length = 0;
    await visit("45,45");
    const session = await page.context().newCDPSession(page);
    const measure = async (parcels: number) => {
      await until(
        "the parcels' files are requested",
        async () => new Set(host.asked.filter((path) => path.startsWith("/ipfs/"))).size >= 2 * parcels,
        SLOW,
      );
      await atRest(page);
      // Buffers are made when their mesh is first in sight.
      const { objects } = await atRest(page);
      await session.send("HeapProfiler.collectGarbage");
      const { usedSize, backingStorageSize } = await session.send("Runtime.getHeapUsage");
      return { objects, kB: Math.round((usedSize + backingStorageSize) / 1_024) };
    };
    const first = await measure(25);
    let last = first;
    for (const [at, [x, y]] of (
      [
        [50, 45],
        [50, 50],
        [45, 50],
      ] as const
    ).entries()) {
      await travel(page, x, y);
      last = await measure(50 + 25 * at);
    }
    console.log(
      `      after 25 parcels ${first.kB} kB and ${first.objects} objects of WebGL; after 100 ${last.kB} kB and ${last.objects}`,
    );
    expect(last.objects).to.be.within(20, 1.25 * first.objects);
    // The 75 others have 12,000 kB. Compiled code grows a little.
    expect(last.kB - first.kB).to.be.below(3_000);
  });

  it("moves the visitor by keyboard and by tap, and hides the nearest land parcel after a WebGL context loss until asked to show it", async () => {
    await visit("50,50");
    await see(page, "Place 50 50");
    await page.keyboard.down("d");
    await page.locator('.world:not([data-at="50,50"])').waitFor();
    await page.keyboard.up("d");
    await travel(page, 50, 50);
    await atRest(page);
    // The walk crosses the next parcel in three seconds, so the page records each parcel that the visitor enters.
    await page.evaluate(`{
      const world = document.querySelector(".world");
      globalThis.entered = [];
      new MutationObserver(() => entered.push(world.dataset.at)).observe(world, { attributeFilter: ["data-at"] });
    }`);
    await page.touchscreen.tap(DEVICES.phone.viewport.width / 2, 100);
    await until(
      "the visitor enters the parcel to the north",
      async () => (await page.evaluate<string[]>("entered")).includes("50,49"),
      SLOW,
    );
    await travel(page, 50, 50);
    // From above, so that the camera is nearest to this parcel.
    await page.mouse.move(200, 200);
    await page.mouse.down();
    await page.mouse.move(828, 200);
    await page.mouse.up();
    await atRest(page);
    await page.evaluate(
      `(globalThis.loss = document.querySelector("canvas").getContext("webgl2").getExtension("WEBGL_lose_context")).loseContext()`,
    );
    await see(page, "This device could not draw it");
    await page.evaluate("loss.restoreContext()");
    const hidden = await atRest(page);
    await expectAccessible(page);
    await button(page, "Show anyway").click();
    await until("the parcel is drawn", async () => (await drawingOf(page)).frames > hidden.frames, SLOW);
    expect(await page.getByText("could not draw it").count()).to.equal(0);
  });

  it("renders in stereo in WebXR, and moves the visitor with the thumbstick", async () => {
    await visit("50,50", HEADSET);
    await button(page, "Enter VR").click();
    await until("the world is drawn for two eyes", async () => (await drawingOf(page)).eyes === 2, SLOW);
    await page.evaluate(`headset.controllers.left.updateAxes("thumbstick", 1, 0)`);
    await page.locator('.world:not([data-at="50,50"])').waitFor({ state: "attached" });
  });

  it("shows a map if WebGL is unavailable, and explains that a parcel is hidden because its models are too large", async () => {
    host.build(51, 50, [host.pin(stack({ count: 10_000, size: 16 }))], { isForSale: true });
    await visit("50,50", "HTMLCanvasElement.prototype.getContext = () => null;");
    await button(page, "Place 51 50 For sale · 51, 50").click();
    await see(page, "This parcel is hidden. The models have more than 8,000 m² of surface.");
    await page.getByRole("heading", { name: /^Hidden/ }).waitFor();
    await expectAccessible(page);
  });
});
