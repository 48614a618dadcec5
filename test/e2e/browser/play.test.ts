import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Browser } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { expectAccessible, picture } from "./audit";
import { SLOW, accountOf, cashOut, see } from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { follow, mark, playDice, showHand, sitDown } from "./table";

/** Time limit for a batch to become final. */
const FINAL_MS = 150_000;

describe("Two people without a wallet", () => {
  let browser: Browser;
  let local: Playground;
  let ada: Person;
  let bob: Person;
  /** Links to the replays of the games that have ended. */
  const replays: string[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    ada = await newPerson(browser, local.pages.url, "desktop");
    bob = await newPerson(browser, local.pages.url, "phone");
  });

  after(() => browser.close());

  const expectEnds = async (texts: readonly RegExp[]): Promise<void> => {
    for (const [i, { page }] of [ada, bob].entries()) await page.getByText(texts[i] as RegExp).waitFor();
    replays.push((await bob.page.getByRole("link", { name: /^Was this fair/ }).getAttribute("href")) ?? "");
  };

  it("play tic-tac-toe to its end", async () => {
    const began = Date.now();
    const link = await sitDown(ada.page, "tic-tac-toe");
    console.log(`      from "Invite a friend" to a seat: ${Date.now() - began} ms`);
    await expectAccessible(ada.page);
    await bob.page.goto(link);
    await bob.page.getByRole("heading", { level: 1 }).waitFor();
    await picture(bob.page, "invitation-phone");
    await expectAccessible(bob.page);
    await follow(bob.page, link);
    for (const [person, cell] of [
      [ada, 0],
      [bob, 4],
      [ada, 1],
      [bob, 8],
      [ada, 2],
    ] as const) {
      await mark(person.page, cell);
    }
    await expectEnds([/^You won the pot of 0\.2 BNB/, /^They won/]);
    for (const { page } of [ada, bob]) await expectAccessible(page);
  });

  it("play rock, paper, scissors to its end, and see each other's hand only when both have chosen", async () => {
    const link = await sitDown(ada.page, "rock-paper-scissors");
    await follow(bob.page, link);
    await showHand(ada.page, "Rock");
    await ada.page.getByText(/^Their move/).waitFor();
    const { page } = bob;
    await page.getByText(/^Your move, until/).waitFor();
    expect(await page.locator(".last-round").innerText()).to.equal("Round 1 of 3");
    await showHand(page, "Paper");
    await ada.page.getByText("Rock against paper: theirs").waitFor();
    await page.getByText("Paper against rock: yours").waitFor();
    await showHand(ada.page, "Scissors");
    await showHand(page, "Rock");
    await expectEnds([/^They won/, /^You won the pot of 0\.2 BNB/]);
  });

  it("play liar's dice to its end", async () => {
    const link = await sitDown(ada.page, "liars-dice");
    await follow(bob.page, link);
    await bob.page.getByText(/^(Your|Their) move/).waitFor();
    await expectAccessible(bob.page);
    await playDice([ada.page, bob.page]);
    await expectEnds([/^(You|They) won/, /^(You|They) won/]);
  });

  it("see all hands and dice of their games again, move by move", async () => {
    const page = await bob.context.newPage();
    const replay = async (link: string | undefined, move: number): Promise<string> => {
      await page.goto(link ?? "");
      await page.getByText("gets 100 % of the pot").waitFor(SLOW);
      await page.getByRole("slider").fill(`${move}`);
      await see(page, `Move ${move} of`);
      await expectAccessible(page);
      return page.locator(".step").innerText();
    };
    expect(await replay(replays[1], 4)).to.match(/Player 2 wins the round\.$/);
    expect(await page.locator(".shown-hands li").allInnerTexts()).to.deep.equal(["Rock", "Paper"]);
    await see(page, "Rock against paper: player 2 wins it");
    await picture(page, "hands-phone");
    const [, dice] = /^Player \d shows (.*)\.$/.exec(await replay(replays[2], 7)) ?? [];
    await page
      .locator(".cups")
      .getByText(dice ?? "no dice")
      .first()
      .waitFor({ state: "attached" });
    expect(await page.locator(".cups .die:not(.hidden-die)").count()).to.equal(10);
    await picture(page, "dice-phone");
    await page.close();
  });

  it("are paid out on the chain: to any address, and to their own", async () => {
    const { provider, deployment } = local.network.home;
    const anywhere = Wallet.createRandom().address;
    const amounts = [await cashOut(ada.page, anywhere), await cashOut(bob.page)].map(([amount]) => amount);
    expect(amounts.reduce((sum, amount) => sum + amount, 0n)).to.equal(parseEther("2"));
    const own = await accountOf(bob.page);
    for (const { page } of [ada, bob]) {
      await page.getByText("Paid", { exact: true }).waitFor(SLOW);
      await expectAccessible(page);
    }
    await picture(bob.page, "coins-phone");
    const received = await Promise.all([anywhere, own].map((address) => provider.getBalance(address)));
    expect(received).to.deep.equal(amounts.map((amount) => amount - amount / 1_000n - parseEther("0.00003")));
    // The sponsor collects each advance once it is final.
    const vault = deployment.rollup?.vault;
    for (const link of [ada, bob].map(({ page }) => page.getByRole("link", { name: /^Cash-out of/ }))) {
      const leaf = (await link.getAttribute("href"))?.split("/").at(-1) ?? "";
      const limit = AbortSignal.timeout(FINAL_MS);
      while ((await vault?.isClaimed(leaf)) !== true) await delay(500, undefined, { signal: limit });
    }
    expect(await provider.getBalance(anywhere)).to.equal(received[0]);
  });

  it("find their key on paper, which any wallet imports", async () => {
    const { page } = ada;
    await page.goto("/account");
    await page.getByRole("button", { name: "Show my twelve words" }).click();
    await page.locator(".word-list").waitFor();
    const words = await page.locator(".word-list li").allInnerTexts();
    expect(Wallet.fromPhrase(words.join(" ")).address).to.equal(await accountOf(page));
  });

  it("leave without an error of the pages', nor a request to anybody else", async () => {
    await ada.leave();
    await bob.leave();
  });
});
