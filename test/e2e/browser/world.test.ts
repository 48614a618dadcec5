import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { startMirror } from "../../../devnet/site/startMirror";
import { TREASURE } from "../../../devnet/apps/world/townPlan";
import { fileIdOf } from "../../../protocol/files/blocks";
import { WEB_APP_DIRECTORY } from "../../../services/web/webConfig";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { stack } from "../../support/world/models";
import { StaticFileServer } from "../../support/world/staticFileServer";
import { audit, picture } from "./audit";
import { SLOW, act, button, confirmPayment, link, pay, region, see, useWallet } from "./holder";
import { watchLayout } from "./layoutShift";
import { DEVICES, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { bySeats, mark } from "./table";
import { COUNT_DRAWING, WEBGL, atRest, standsAt, travel } from "./world";

const glb = (bytes: Uint8Array) => ({ name: "model.glb", mimeType: "model/gltf-binary", buffer: Buffer.from(bytes) });
const hearsOne = (page: Page): Promise<void> => page.getByPlaceholder("Say something to 1 nearby").waitFor();

async function say(page: Page, words: string): Promise<void> {
  await page.getByRole("textbox", { name: "Say" }).fill(words);
  await page.keyboard.press("Enter");
}

describe("Web app: 3D world", () => {
  let browser: Browser;
  let local: Playground;
  let people: readonly [Person, Person];
  let ada: Page;
  let bob: Page;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(WEBGL), playground()]);
    await local.seed("world");
    // The grid follows the chain a moment later. A page that finds no building near loads the relay's code at once.
    const grid = async () => (await fetch(`${local.webApp.url}/grid?x=0&y=0&radius=2`)).text();
    await until("the town's buildings are indexed", async () => (await grid()).includes('"scene"'), SLOW);
    people = [await newPerson(browser, local.webApp.url), await newPerson(browser, local.webApp.url, "phone")];
    ada = people[0].page;
    bob = people[1].page;
    for (const page of [ada, bob]) await page.addInitScript(COUNT_DRAWING);
  });
  after(() => Promise.all(people.map((each) => each.leave())).finally(() => browser.close()));

  it("opens without an account, and loads at most 200.7 kB of code before the first parcel", async () => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await bob.route("**/ipfs/**", (route) => held.then(() => route.continue()));
    await Promise.all([bob.waitForRequest("**/ipfs/**"), bob.goto("/world")]);
    await see(bob, "The plaza");
    await atRest(bob);
    const paths = await bob.evaluate<string[]>(
      "performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)",
    );
    const sizes = ["/index.html", ...paths.filter((path) => /\.(js|css)$/.test(path))].map(
      (path) => readFileSync(join(WEB_APP_DIRECTORY, `${path}.gz`)).length,
    );
    const kB = sizes.reduce((sum, bytes) => sum + bytes) / 1_024;
    console.log(`      ${kB.toFixed(1)} kB gz of page, script and style`);
    release();
    await bob.unrouteAll({ behavior: "wait" });
    expect(kB).to.be.at.most(200.7);
    await bob.getByPlaceholder("No one is nearby").waitFor();
    await audit(bob, "world-plaza");
  });

  it("lets a creator publish an entry ticket and a paid 3D model whose file stays private, and lets another user buy the model", async () => {
    for (const page of [ada, bob]) await useWallet(page);
    for (const [kind, name] of [
      ["ticket", "Ada’s ticket"],
      ["model", "Ada’s gold"],
    ] as const) {
      await ada.goto("/world/publish");
      await ada.getByLabel("Kind").selectOption(kind);
      if (kind === "model") await ada.getByLabel(/^Model \(/).setInputFiles(glb(TREASURE));
      if (kind === "model") await ada.getByAltText("Model preview").waitFor();
      await ada.getByLabel("Name").fill(name);
      await ada.getByLabel("Price in COS").fill("7");
      await audit(ada, "world-publish");
      await pay(button(ada, "Publish"));
      await see(region(ada, "Your creations"), name);
    }
    expect((await fetch(`${local.webApp.url}/files/${fileIdOf(TREASURE).cid}`)).status).to.equal(404);
    for (const name of ["Ada’s gold", "Top hat"]) {
      await bob.goto("/world/creations");
      await act(button(region(bob, "For sale").locator("li", { hasText: name }), /^Buy for/));
      await see(region(bob, "Your creations"), name);
    }
    await audit(bob, "world-creations");
  });

  it("lets two visitors meet, see each other's wearables, chat and mute each other", async () => {
    for (const page of [ada, bob]) await page.goto("/world?at=0,1");
    await Promise.all([ada, bob].map(hearsOne));
    const readShifts = await watchLayout(bob);
    await say(ada, "<b>Hello</b>");
    await see(bob.getByRole("list", { name: "Chat" }), "<b>Hello</b>");
    const moved = (await readShifts()).flatMap((shift) => shift.moved);
    expect(moved.join("; "), "what a chat line has moved").not.to.match(/world-(foot|log)/);
    await button(bob, "More").click();
    await button(bob, "Wear Top hat").waitFor();
    await picture(bob, "world-menu");
    await Promise.all([
      ada.waitForResponse(async (response) => {
        if (!response.url().includes("/wearables/")) return false;
        // The browser has no body for a request that the page has cancelled.
        const body = await response.text().catch(() => "");
        return body.includes("ipfs");
      }),
      button(bob, "Wear Top hat").click(),
    ]);
    await say(bob, "Good evening");
    await see(ada.getByRole("list", { name: "Chat" }), /^[A-Z]\w+ [A-Z]\w+ \d\d$/);
    await picture(bob, "world-chat");
    await button(ada, "Mute").click();
    await ada.getByText("Good evening").waitFor({ state: "detached" });
  });

  it("shows one visitor's new building to another visitor, who buys its ticket and enters [WORLD-9]", async () => {
    await act(button(ada, "Claim this parcel"));
    await button(ada, "Build").click();
    await ada.getByLabel("Import model").setInputFiles(glb(stack({ count: 10_000, size: 4 })));
    await see(ada, "more than 8,000 m² of surface");
    const piece = ada.getByRole("combobox", { name: "Selected object" });
    for (const [name, option] of [
      ["Pavilion", "Object 1"],
      ["Cherry", "Object 2"],
      ["Table: Tic-tac-toe", "Tic-tac-toe"],
    ] as const) {
      await button(ada, name).click();
      await piece.locator("option:checked", { hasText: option }).waitFor({ state: "attached" });
    }
    // The middle of the parcel's southern edge.
    await ada.mouse.click(DEVICES.desktop.viewport.width / 2, 630);
    await piece.selectOption("1");
    await button(ada, "Lock with Ada’s ticket").click();
    await piece.getByText("🔒").waitFor({ state: "attached" });
    await ada.getByLabel("Place name").fill("Ada’s garden");
    await audit(ada, "world-builder");
    await act(button(ada, "Publish"));

    await see(bob, "Ada’s garden");
    await button(bob, "Enter with a ticket").click();
    await see(bob.getByRole("dialog"), "1 × Ada’s ticket");
    await confirmPayment(bob);
    await see(bob, "The door is open");
    await button(bob, "Enter with a ticket").waitFor({ state: "detached" });
    await picture(bob, "world-entered");
  });

  it("lets two visitors play at a table in the world and then return to the same parcel", async () => {
    for (const page of [ada, bob]) await button(page, "Sit down: Tic-tac-toe").click();
    const [first, second] = await bySeats(ada, bob);
    for (const [at, cell] of [0, 3, 1, 4, 2].entries()) await mark(at % 2 === 0 ? first : second, cell);
    await see(first, "You won!");
    for (const page of [ada, bob]) await link(page, "Back").click();
    await standsAt(bob, "0,1");
    await hearsOne(bob);
    expect(await button(bob, "Enter with a ticket").count(), "the visit has gone on").to.equal(0);
  });

  it("lets the owner sell a parcel, after which only the buyer can build on it", async () => {
    await button(ada, "More").click();
    await button(ada, "Sell").click();
    await ada.getByLabel("Price").fill("0.5");
    await button(ada, "Continue").click();
    // The market's approval, and the offer.
    for (const title of [/^Approve the marketplace/, /^Sell Parcel 0, 1 for/]) {
      await button(ada.getByRole("dialog", { name: title }), "Confirm").click();
    }
    await ada.getByRole("dialog").first().waitFor({ state: "detached" });
    await travel(bob, 0, 0);
    await travel(bob, 0, 1);
    await act(button(bob, "Buy this parcel"));
    await button(bob, "Build").click();
    await button(ada, "Build").waitFor({ state: "detached" });
    await button(bob, "Ada’s gold").click();
    await bob
      .getByRole("combobox", { name: "Selected object" })
      .getByText("Object 3 🔒")
      .waitFor({ state: "attached" });
    await picture(bob, "world-builder-phone");
    await button(bob, "Discard").click();
    await ada.goto("/");
  });

  it("loads the world from a mirror when the file server is down, ignoring a server that returns forged files", async () => {
    const folder = temporaryFolder("second-");
    const [second, liar] = await Promise.all([startMirror(local.webApp.url, folder), StaticFileServer.start()]);
    const page = await (await browser.newContext(DEVICES.phone)).newPage();
    page.setDefaultTimeout(SLOW.timeout);
    try {
      writeFileSync(join(folder, "world.html"), await (await fetch(`${local.webApp.url}/world.html`)).text());
      const grid = (await (await fetch(`${second.url}/grid?x=0&y=0&radius=2`)).json()) as { scene: { cid: string } }[];
      for (const { scene } of grid) liar.blocks.set(scene.cid, Buffer.from('{"name":"A lie","models":[],"tables":[]}'));
      await local.site.without("files", async () => {
        const found = new Set<string>();
        page.on(
          "response",
          (response) =>
            void (response.ok() && response.url().startsWith(`${second.url}/ipfs/`) && found.add(response.url())),
        );
        await page.goto(
          `${pathToFileURL(join(folder, "world.html"))}#servers=${liar.origin},${local.webApp.url},${second.url}&at=0,0`,
        );
        await until(
          "every scene is requested",
          async () => grid.every(({ scene }) => [...found].some((url) => url.includes(scene.cid))),
          SLOW,
        );
        await travel(page, 0, 1);
        await see(page.getByRole("heading"), "Ada’s garden");
        await hearsOne(page);
        await say(page, "Still standing");
        await see(bob, "Still standing");
      });
      expect(grid).to.have.lengthOf(16);
    } finally {
      liar.stop();
      await Promise.all([page.close(), second.stop()]);
    }
  });
});
