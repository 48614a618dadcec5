import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { DAY_MS } from "../../../../protocol/durations";
import { run } from "../../../support/processes/installedPackage";
import { createGame, openStudio, startCommand } from "../../../support/processes/studio";
import { audit, picture } from "../audit";
import { button, link, region, see } from "../holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "../person";
import { passSeconds, playgroundForTimeTravel } from "../playground";
import { boardOf } from "../table";

/** The runs must be played on one day, so the clocks are moved into the next one if less than this is left. */
const PLAY_MS = 600_000;

const scoreOf = (page: Page): Promise<string> => region(page, "Result").getByRole("heading").innerText();

/** Makes the first stroke with the pointer, and all others with the keyboard. */
async function playPutt(page: Page): Promise<void> {
  const course = boardOf(page).getByRole("application");
  await course.getByText("Pull back, then let go").waitFor();
  await audit(page, "putt");
  await course.dragTo(course, { sourcePosition: { x: 150, y: 150 }, targetPosition: { x: 150, y: 175 } });
  await course.getByText("0/8").waitFor({ state: "detached" });
  for (let presses = 0; presses < 600 && !(await region(page, "Result").isVisible()); presses++) {
    await page.keyboard.press(" ", { delay: 100 });
  }
}

describe("Web app: single-player games", () => {
  let browser: Browser;
  let player: Person;
  let stranger: Person;
  let id = "";
  let score = "";

  before(async () => {
    const folder = await createGame(await openStudio(), "bullseye", "--single-player");
    await run(folder, "npm", "test");
    const site = (await playgroundForTimeTravel({ mustBeIntact: true })).webApp.url;
    id = await startCommand(folder, "publish", "--site", site).said(/\/play\/(\d+)$/);
    browser = await startBrowser();
    player = await newPerson(browser, site, "phone");
    stranger = await newPerson(browser, site);
  });

  before(async () => {
    const left = DAY_MS - (Date.now() % DAY_MS);
    if (left < PLAY_MS) await passSeconds(PLAY_MS / 1_000);
  });

  after(async () => {
    for (const person of [player, stranger]) await person.leave();
    await browser.close();
  });

  it("lets a visitor play the daily challenge by pointer and keyboard, and sign up afterward to save the score", async () => {
    const { page } = player;
    await page.goto("/");
    await page.getByRole("link", { name: /Daily challenge: Putt/ }).click();
    await playPutt(page);
    await pressAsPlayer(page, "Save my score", false);
    await see(page, "Rank 1 of 1");
    await audit(page, "putt-result");
    await page.goto("/");
    await see(page, "1-day streak");
    await picture(page, "daily-card");
  });

  it("keeps the score of a visitor who leaves the page before saving it", async () => {
    const visitor = await newPerson(browser, new URL(player.page.url()).origin, "phone");
    const { page } = visitor;
    await page.goto("/play/putt?run");
    await playPutt(page);
    await page.goto("/play/putt");
    await see(page, /^Your score of .+ is not saved yet\.$/);
    await audit(page, "unsaved-score");
    await pressAsPlayer(page, "Save my score", false);
    await see(page, "2 scores");
    await button(page, "Save my score").waitFor({ state: "detached" });
    await visitor.leave();
  });

  it("ranks a daily challenge score at once in a game made from the SDK template, but does not yet offer its replay to others", async () => {
    const { page } = player;
    await page.goto(`/play/${id}`);
    await link(page, "Play today’s challenge").click();
    for (let round = 0; round < 5; round++) {
      await boardOf(page)
        .getByText(`Round ${round + 1}`)
        .waitFor();
      await boardOf(page).getByRole("button", { name: "Stop" }).click();
    }
    await see(page, "Rank 1 of 1");
    score = await scoreOf(page);
    await stranger.page.goto(`/play/${id}`);
    await see(stranger.page, "Rank 1");
    expect(await link(stranger.page, "Watch").count()).to.equal(0);
    await link(page, "Leaderboard").click();
    await see(page, "1 score");
    await audit(page, "leaderboard");
    await link(page, "Watch").click();
    await see(page, `Verified in your browser. Score: ${score}`);
  });

  it("lets another browser verify a leaderboard score by replaying it after the day ends", async () => {
    const { page } = stranger;
    await passSeconds(DAY_MS / 1_000);
    await page.reload();
    await see(page, "0 scores");
    await link(page, "Previous day").click();
    await link(page, "Watch").click();
    await see(page, `Verified in your browser. Score: ${score}`);
    await boardOf(page)
      .getByText(new RegExp(`\\b${score} points`))
      .waitFor();
    await picture(page, "verified-run");
  });

  it("fails to verify a score if the site serves an input log that the player did not sign", async () => {
    const { page } = stranger;
    await page.route(/\/\d+\/0x[0-9a-f]{40}$/, async (route) => {
      const published = (await (await route.fetch()).json()) as { log: string };
      const log = published.log.replace(/.$/, (digit) => (digit === "0" ? "1" : "0"));
      await route.fulfill({ json: { ...published, log } });
    });
    await page.reload();
    await see(page, "This run does not prove the score that the site lists.");
  });
});
