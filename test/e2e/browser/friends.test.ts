import { readFileSync } from "node:fs";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { audit, picture, scriptsOf } from "./audit";
import { SLOW, accountOf, act, button, link, pay, see, useWallet } from "./holder";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";
import { bySeats, mark } from "./table";

const MARKUP = '<img src="x" onerror="alert(1)"><b>hello</b>';

/** Uploads a private file, and shares it with the only friend, who saves it. */
async function sharePrivately(owner: Page, friend: Page): Promise<void> {
  const name = "plan.html";
  const buffer = Buffer.from(MARKUP);
  await owner.goto("/earn");
  await owner.getByLabel("COS to stake").fill("100");
  await act(button(owner, /^Stake \d/));
  await owner.goto("/files");
  await owner.getByLabel("File, up to").setInputFiles({ name, mimeType: "text/html", buffer });
  await owner.getByRole("checkbox", { name: "Private" }).check();
  await act(button(owner, "Upload"));
  await button(owner, "Share with a friend").waitFor(SLOW);
  await audit(owner, "files-private");
  const stored = await fetch(new URL(`${await link(owner, "Download").getAttribute("href")}`, owner.url()));
  expect(await stored.text())
    .to.match(/^COSPRIV1/)
    .and.not.to.match(/hello|plan\.html/);
  await button(owner, "Share with a friend").click();
  await button(owner.getByRole("dialog"), "Send").click();
  await friend.goto(`/friends/${await accountOf(owner)}`);
  const [saved] = await Promise.all([friend.waitForEvent("download"), button(friend, "Download private file").click()]);
  expect([saved.suggestedFilename(), readFileSync(await saved.path())]).to.deep.equal([name, buffer]);
  await picture(friend, "conversation-file");
}

/** Founds a team with the only friend, and asks it and three others in a poll. */
async function askTeam(creator: Page, friend: Page): Promise<void> {
  await creator.goto("/friends");
  await button(creator, "Create team").click();
  await creator.getByLabel("Team name").fill("Crew");
  await creator.getByRole("checkbox").check();
  await button(creator, "Save team").click();
  await link(creator, /Crew/).click();
  const team = creator.url();
  await link(creator, "Poll the team").click();
  await creator.getByLabel("Your question").fill("Friday?");
  await creator.getByLabel("Choices").fill("Yes\nNo");
  const others = ["1", "2", "3"].map((digit) => `0x${digit.repeat(40)}`).join();
  await creator.getByLabel("Members").fill((await creator.getByLabel("Members").inputValue()) + others);
  await pay(button(creator, "Create poll"));
  await friend.goto(team);
  await link(friend, "Join my anonymous poll").click(SLOW);
  await button(friend, "Join poll").waitFor();
}

describe("Web app: friends and chat", () => {
  let browser: Browser;
  before(async () => {
    [browser] = await Promise.all([startBrowser(), playground()]);
  });
  after(() => browser.close());

  it("lets two players become friends by name, chat, play a game, share a private file and poll their team", async () => {
    const {
      webApp: { url },
      seed,
    } = await playground();
    const people = [await newPerson(browser, url), await newPerson(browser, url, "phone")] as const;
    const [{ page: ada }, { page: bob }] = people;
    await Promise.all([seed("people"), useWallet(ada)]);
    await bob.goto("/market/names");
    await bob.getByLabel("Search for a name").fill("bobby");
    await pressAsPlayer(bob, "Claim for free", false);
    await link(bob.getByRole("region", { name: "Your names" }), "bobby@guest").waitFor(SLOW);
    for (const page of [ada, bob]) {
      await page.goto("/friends");
      await pressAsPlayer(page, "Enable chat", false);
      await button(page, "Add friend").waitFor();
    }
    await ada.getByLabel("Friend’s name or address").fill("bobby@guest");
    await button(ada, "Add friend").click();
    await button(bob, "Accept").waitFor();
    await audit(bob, "friends");
    await button(bob, "Accept").click();
    await see(ada, "Online");

    await bob.goto("/");
    await ada.goto(`/players/${await accountOf(bob)}`);
    await link(ada, "Send message").click();
    await ada.getByLabel("Your message").fill(MARKUP);
    await button(ada, "Send").click();
    await link(bob, /^Inbox ?1$/).click();
    await link(bob, /^\d+ new messages?/).click();
    await see(bob, MARKUP);
    await button(ada, "Invite to a game").click();
    await button(ada.getByRole("dialog"), /^Tic.tac.toe \(2 players\)$/i).click();
    await see(bob.locator(".bubble").last(), /Tic.tac.toe · Free/i);
    await audit(bob, "conversation");
    await link(bob, "Join my game").click();
    await pressAsPlayer(bob, "Join game", false);
    for (const [cell, page] of (await bySeats(ada, bob)).entries()) await mark(page, cell);
    await button(bob, "Chat").click();
    await bob.getByLabel("Your message").waitFor();
    await picture(bob, "table-chat");
    await button(bob, "Good luck!").click();
    await button(ada, "Chat").click();
    await see(ada.getByRole("log"), "Good luck!");
    await sharePrivately(ada, bob);
    await askTeam(ada, bob);
    await bob.evaluate('localStorage.language = "zh-Hans"');
    await bob.goto("/friends");
    await see(bob, "在线");
    await picture(bob, "friends-zh");
    await ada.goto(`/friends/${await accountOf(bob)}`);
    await button(ada, "Block player").click();
    await see(ada, "Blocked players and teams you left");
    for (const person of people) await person.leave();
  });

  it("loads at most 40 kB of extra script for a conversation compared with a game page", async () => {
    const { page, leave } = await newPerson(browser, (await playground()).webApp.url);
    await page.goto("/play/tic-tac-toe");
    // A game loads the code for accounts only when it is needed.
    await button(page, "Play now").click();
    await page.getByRole("dialog").waitFor();
    const known = await scriptsOf(page);
    await page.goto(`/friends/0x${"1".repeat(40)}`);
    await button(page, "Enable chat").waitFor();
    const kB = [...(await scriptsOf(page))].reduce((sum, [path, size]) => sum + (known.has(path) ? 0 : size), 0);
    console.log(`      ${kB.toFixed(1)} kB gz of chat`);
    expect(kB).to.be.at.most(40);
    await leave();
  });
});
