import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { expectAccessible, picture } from "./audit";
import { SLOW, accountOf, button, link, see } from "./holder";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";
import { bySeats } from "./table";

const MARKUP = '<img src="x" onerror="alert(1)"><b>hello</b>';

const scriptsOf = async (page: Page): Promise<readonly string[]> =>
  (await page.evaluate<string[]>("performance.getEntriesByType('resource').map(({ name }) => name)"))
    .map((url) => new URL(url).pathname)
    .filter((path) => path.endsWith(".js"));

describe("Two guests", () => {
  let browser: Browser;
  before(async () => ([browser] = await Promise.all([startBrowser(), playground()])));
  after(() => browser.close());

  it("befriend each other by name, chat, and sit down at the table to which one invites", async () => {
    const {
      pages: { url },
      giveDomain,
    } = await playground();
    const people = [await newPerson(browser, url), await newPerson(browser, url, "phone")] as const;
    const [{ page: ada }, { page: bob }] = people;
    await giveDomain();
    await bob.goto("/market/names");
    await bob.getByLabel("The name that you want").fill("bobby");
    await pressAsPlayer(bob, "Take it for free", false);
    await link(bob.getByRole("region", { name: "Your names" }), "bobby@guest").waitFor(SLOW);
    for (const page of [ada, bob]) {
      await page.goto("/friends");
      await pressAsPlayer(page, "Turn chat on", false);
      await button(page, "Add friend").waitFor();
    }
    await ada.getByLabel("A friend’s name or address").fill("bobby@guest");
    await button(ada, "Add friend").click();
    await button(bob, "Accept").waitFor();
    await expectAccessible(bob);
    await picture(bob, "friends");
    await button(bob, "Accept").click();
    await see(ada, "Online");

    await bob.goto("/");
    await ada.goto(`/players/${await accountOf(bob)}`);
    await link(ada, "Write a message").click();
    await ada.getByLabel("Your message").fill(MARKUP);
    await button(ada, "Say").click();
    await link(bob, /^New messages/).click();
    await bob.getByRole("region", { name: "Your friends" }).getByRole("link").click();
    await see(bob, MARKUP);
    await button(ada, "Invite to a table").click();
    await button(ada.getByRole("dialog"), /^Tic.tac.toe, for 2$/i).click();
    await link(bob, "Come to my table").waitFor();
    await expectAccessible(bob);
    await picture(bob, "conversation");
    await link(bob, "Come to my table").click();
    for (const page of [ada, bob]) await pressAsPlayer(page, "Take the seat", false);
    await bySeats(ada, bob);
    await button(bob, "Chat").click();
    await bob.getByLabel("Your message").waitFor();
    await picture(bob, "table-chat");
    await button(bob, "Good luck!").click();
    await button(ada, "Chat").click();
    await see(ada.getByRole("log"), "Good luck!");
    await bob.evaluate('localStorage.language = "zh-Hans"');
    await bob.goto("/friends");
    await see(bob, "在线");
    await picture(bob, "friends-zh");
    for (const person of people) await person.leave();
  });

  it("load at most 40 kB more for a conversation than for a game", async () => {
    const { page, leave } = await newPerson(browser, (await playground()).pages.url);
    await page.goto("/play/tic-tac-toe");
    await button(page, "Play now").waitFor();
    const known = await scriptsOf(page);
    await page.goto(`/friends/0x${"1".repeat(40)}`);
    await button(page, "Turn chat on").waitFor();
    const added = (await scriptsOf(page)).filter((path) => !known.includes(path));
    const sizes = added.map((path) => readFileSync(join(__dirname, "../../../web/dist", `${path}.gz`)).length);
    const kB = sizes.reduce((sum, bytes) => sum + bytes, 0) / 1_024;
    console.log(`      ${kB.toFixed(1)} kB gz of chat`);
    expect(kB).to.be.at.most(40);
    await leave();
  });
});
