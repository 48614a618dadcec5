import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { until } from "../../support/until";
import { audit, picture } from "./audit";
import { SLOW, button, region, see } from "./holder";
import { expectStill, watchLayout } from "./layoutShift";
import { loseMatch, newRider } from "./match";
import { ANIMATED, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardFrameOf, boardOf, bySeats, chooseTable, mark, meet, playDice, playOut, showHand, turn } from "./table";

const deviceOf = (page: Page): string => (page.viewportSize()?.width === 390 ? "phone" : "desktop");

/** Plays a game, and expects that neither a page nor its board shifts meanwhile. */
async function expectSteady(pages: readonly Page[], name: string, play: () => Promise<unknown>): Promise<void> {
  const watch = async (page: Page) => {
    await boardOf(page).locator("body > *").first().waitFor({ state: "attached" });
    return { page, ofPage: await watchLayout(page), ofBoard: await watchLayout(await boardFrameOf(page)) };
  };
  const watched = await Promise.all(pages.map(watch));
  await play();
  for (const { page, ofPage, ofBoard } of watched) {
    const shifts = [...(await ofPage()), ...(await ofBoard())];
    const total = shifts.reduce((sum, { score }) => sum + score, 0);
    console.log(`      layout shift of ${total.toFixed(4)} in ${name} on the ${deviceOf(page)}`);
    await picture(page, `steady-${name.replaceAll(/\W+/g, "-")}-${deviceOf(page)}`);
    expectStill(shifts, `in ${name} on the ${deviceOf(page)}`);
  }
}

describe("Web app: nothing moves or gets lost at a table", () => {
  let browser: Browser;
  let local: Playground;
  let people: readonly Person[];
  let phone: Page;
  let desktop: Page;
  let pages: readonly Page[];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    await local.stockShop();
    const ada = await newRider(browser, local.webApp.url, "phone");
    const bob = await newRider(browser, local.webApp.url, "desktop");
    people = [ada, bob];
    phone = ada.page;
    desktop = bob.page;
    pages = [phone, desktop];
    for (const page of pages) await page.emulateMedia(ANIMATED);
  });

  after(() => Promise.all(people.map((person) => person.leave())).finally(() => browser.close()));

  const untilOnChain = () =>
    Promise.all(pages.map((page) => page.getByText(/This result is on-chain\.$/).waitFor({ state: "visible" })));

  async function meetForFree(game: string, label = "Play now"): Promise<readonly [Page, Page]> {
    for (const page of pages) {
      await chooseTable(page, game, true);
      await pressAsPlayer(page, label, false);
    }
    return bySeats(phone, desktop);
  }

  it("keeps a protected table with a wager steady, until its result is on-chain", async () => {
    await meet(phone, desktop, "rock-paper-scissors");
    await expectSteady(pages, "rock, paper, scissors", async () => {
      for (let round = 0; round < 2; round++) {
        await showHand(phone, "Paper");
        await showHand(desktop, "Rock");
        for (const page of pages) {
          await boardOf(page)
            .getByText(/: point to/)
            .waitFor();
        }
      }
      await untilOnChain();
    });
  });

  it("keeps a tournament game steady, and its result in view until the player asks for the next game", async () => {
    await meetForFree("heist", "Join tournament");
    await expectSteady(pages, "Heist", async () => {
      await playOut(pages, /^Send/);
      await button(desktop, "Next game").click();
      await untilOnChain();
    });
    await button(desktop, "Stop waiting").click();
    expect(await button(region(phone, "Result"), "Next game").isEnabled()).to.equal(true);
  });

  it("keeps a game of Liar's Dice steady", async () => {
    await meetForFree("liars-dice");
    await expectSteady(pages, "Liar's Dice", () => playDice(pages).then(untilOnChain));
  });

  it("keeps a table steady during an outage, and carries out a resignation that had to wait for a move [WEBAPP-21]", async () => {
    const [first, second] = await meetForFree("tic-tac-toe");
    await expectSteady(pages, "tic-tac-toe", async () => {
      await turn(first);
      await local.site.without("sequencer", async () => {
        await mark(first, 4);
        await button(first, "Resign").click();
        await button(first, "Yes, resign").click();
        await see(first, "You will resign once your move is sent.");
        await see(first, /has not responded since/);
        await audit(first, "resignation-waits");
        await picture(second, "outage");
      });
      await see(second, "You won!");
      await untilOnChain();
    });
    expect(await region(first, "Result").getByRole("alert").count()).to.equal(0);
  });

  it("keeps a real-time match steady, and says that it cannot be resigned [WEBAPP-21]", async () => {
    await meetForFree("light-cycles");
    await expectSteady(pages, "a real-time match", async () => {
      await loseMatch(desktop);
      await untilOnChain();
    });
    await button(phone, "Rules").click();
    await see(phone, "You cannot resign a real-time match.");
  });

  it("keeps a practice game steady", async () => {
    for (const page of pages) await page.goto("/play/tic-tac-toe?bot");
    await expectSteady(pages, "practice", () => playOut(pages, /: empty$/));
  });

  it("keeps a single-player run steady, until its score is saved", async () => {
    const play = async (page: Page): Promise<void> => {
      await boardOf(page).getByRole("application").focus();
      const hasEnded = async (): Promise<boolean> => {
        await page.keyboard.press(" ", { delay: 100 });
        return region(page, "Result").isVisible();
      };
      await until("the run has ended", hasEnded, SLOW);
      await see(page, "Score saved");
    };
    for (const page of pages) await page.goto("/play/putt?run");
    await expectSteady(pages, "Putt", () => Promise.all(pages.map(play)));
  });
});
