import { expect } from "chai";
import type { Browser, Locator, Page } from "playwright-core";
import { LOCAL } from "../../../devnet/differences";
import type { Playground } from "../../../devnet/site/playground";
import { DAILY_PATH, type Leaderboard } from "../../../protocol/api/daily";
import type { GameResult } from "../../../protocol/api/indexerApi";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { hexToBytes } from "../../../protocol/hex";
import { PARS, PUTT } from "../../../sdk/games/putt";
import { holeOf, roll, skilledShot, type Vector } from "../../support/games/puttModel";
import { audit, picture } from "./audit";
import { beatTheBot } from "./beatTheBot";
import { accountOf, button, link, region, see, whileWatching } from "./holder";
import { expectStill, watchLayout } from "./layoutShift";
import { loseMatch, newRider } from "./match";
import { pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable, playOut } from "./table";

const cardOf = (page: Page): Locator => region(page, "Result");
const homeCard = (page: Page, game: string): Locator => link(page.locator(".cards"), new RegExp(`^${game} · `));

/** Returns the position and size of each button on the result card. */
const buttonsOf = (page: Page): Promise<string[]> =>
  cardOf(page)
    .locator(".result-actions :is(button, a)")
    .evaluateAll((all) => all.map((each) => JSON.stringify(each.getBoundingClientRect())));

/** Closes a visitor's page, and opens the home page in a new one. */
async function returnLater(page: Page): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  await next.goto("/");
  return next;
}

/** The length of the pull for each unit of a shot, in pixels. */
const PULL_PX = 140 / PUTT.maxPower;

/** Pulls back from the middle of the course by the distance that makes exactly this shot. */
async function shoot(page: Page, shot: Vector): Promise<void> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(".board iframe").boundingBox()) ?? {};
  const [right = 0, down = 0] = shot.map((part) => Math.round(PULL_PX * (part + Math.sign(part) / 2)));
  const fromX = Math.round(x + width / 2);
  const fromY = Math.round(y + height / 2);
  await page.mouse.move(fromX, fromY);
  await page.mouse.down();
  await page.mouse.move(fromX - right, fromY - down);
  await page.mouse.up();
}

/** Plays today's holes, and returns the strokes that each took. `afterHole` runs when the next hole has begun. */
async function playPutt(page: Page, strategy: typeof skilledShot, afterHole?: () => Promise<void>): Promise<number[]> {
  const { games } = (await (await page.request.get("/network")).json()) as ReadyNetwork;
  const { seed = "" } = (await (await page.request.get(`${DAILY_PATH}/${games.Putt}`)).json()) as Leaderboard;
  const results: number[] = [];
  for (const [number, par] of PARS.entries()) {
    const hole = holeOf(hexToBytes(seed), number);
    const course = boardOf(page).locator('.putt[aria-disabled="false"]', { hasText: `${number + 1}/${PUTT.holes}` });
    await course.waitFor();
    if (number > 0) await afterHole?.();
    let ball: ReturnType<typeof roll> = hole.tee;
    let strokes = 0;
    while (typeof ball !== "string" && strokes < PUTT.maxStrokes) {
      await course.getByText(`${strokes}/${PUTT.maxStrokes}`).waitFor();
      const shot = strategy(hole, ball, par - strokes);
      await shoot(page, shot);
      ball = roll(hole.course, ball, shot, hole.cup);
      strokes++;
    }
    results.push(ball === "sunk" ? strokes : PUTT.maxStrokes + 1);
  }
  return results;
}

describe("Web app: progress that is worth a second visit", () => {
  let browser: Browser;
  let local: Playground;
  let people: Person[] = [];

  async function arrive(scheme: "light" | "dark" = "dark"): Promise<Page> {
    const person = await newRider(browser, local.webApp.url, "phone", scheme);
    people.push(person);
    return person.page;
  }

  /** Reloads a page in Chinese, and audits it once it shows a text. */
  async function auditInChinese(page: Page, text: string, name: string): Promise<void> {
    await page.evaluate('localStorage.language = "zh-Hans"');
    await page.reload();
    await see(page, text);
    await page.getByText(text).first().scrollIntoViewIfNeeded();
    await audit(page, `${name}-zh`);
    await page.evaluate("delete localStorage.language");
  }

  /** Stops the home chain's blocks for a moment, so that no result can be posted. */
  async function withoutBlocks(meanwhile: () => Promise<void>): Promise<void> {
    const { node } = local.network.home;
    await node.rpc("evm_setIntervalMining", [0]);
    await meanwhile().finally(() => node.rpc("evm_setIntervalMining", [1_000 * LOCAL.chains.blockSeconds]));
  }

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });
  afterEach(async () => {
    const leaving = people;
    people = [];
    await Promise.all(leaving.map((person) => person.leave()));
  });
  after(() => browser.close());

  it("shows a returning visitor the beaten bot, wins and streak on the home page, the game's page and the next result", async () => {
    const first = await arrive();
    await first.goto("/play/tic-tac-toe?bot");
    const games = await beatTheBot(first);
    const record = `1 of ${games} won · Streak 1 · Best 1`;
    await button(first.getByRole("dialog"), "Cancel").click();
    for (const text of ["Easy bot beaten", record]) await see(cardOf(first), text);
    await audit(first, "record-result");

    const page = await returnLater(first);
    const card = homeCard(page, "Tic-tac-toe");
    for (const text of ["Easy bot beaten", record]) await see(card, text);
    await card.scrollIntoViewIfNeeded();
    await audit(page, "record-home");
    await card.click();
    const section = region(page, "Against bots");
    await see(section, record);
    expect(await section.locator("li small").allInnerTexts()).to.deep.equal([
      "Beaten",
      "Not beaten yet",
      "Not beaten yet",
    ]);
    await section.scrollIntoViewIfNeeded();
    await audit(page, "record-game");

    // The hard bot cannot be beaten, so this game ends the streak.
    await link(section.locator("li", { hasText: "Hard bot" }), "Challenge").click();
    await playOut([page], /: empty$/);
    const later = `1 of ${games + 1} won · Streak 0 · Best 1`;
    await see(cardOf(page), later);
    await link(page.locator(".table"), "Back").click();
    await see(section, later);
    await auditInChinese(page, "尚未击败", "record-game");
  });

  it("replaces a corrupt record, and counts a real-time practice match", async () => {
    const first = await arrive("light");
    await first.goto("/");
    await first.evaluate(`localStorage["bots light-cycles"] = '{"games":'; localStorage["bots heist"] = "null"`);
    await first.reload();
    await link(first, /^Daily challenge/).waitFor();
    expect(await link(first, /Streak/).count()).to.equal(0);
    await first.goto("/play/light-cycles?bot");
    await loseMatch(first);
    await see(cardOf(first), /^\d of 1 won/);
    await audit(first, "record-match");
    const page = await returnLater(first);
    await see(homeCard(page, "Light cycles"), /^\d of 1 won/);
    await auditInChinese(page, "人机对战", "record-home");
  });

  it("gives Putt's trophy for a run in par, and keeps the result of each hole when the board is reloaded", async () => {
    const page = await arrive();
    await page.goto("/play/putt?run");
    const reloadBoard = async (): Promise<void> => {
      await button(page, "Rules").click();
      await button(page.getByRole("dialog"), "Reload board").click();
    };
    const results = await playPutt(page, skilledShot, reloadBoard);
    await cardOf(page).locator(".trophy").waitFor();
    const rows = await cardOf(page).getByRole("listitem").allTextContents();
    expect(rows).to.deep.equal(PARS.map((par, hole) => `Par ${par} ${results[hole]}`));
    expect(await boardOf(page).locator(".scorecard li").allTextContents()).to.deep.equal(rows);
    await audit(page, "putt-trophy");
    const buttons = await buttonsOf(page);
    await pressAsPlayer(page, "Save my score", false);
    await see(cardOf(page), "1-day streak");
    expect(await buttonsOf(page)).to.deep.equal(buttons);
    await audit(page, "putt-saved");
    await button(page, "Play again").click();
    await boardOf(page).getByText("Pull back, then let go").waitFor();
    await audit(page, "putt-board");
  });

  it("gives no trophy for a run over par, and says so in Chinese", async () => {
    const page = await arrive("light");
    await page.goto("/");
    await page.evaluate('localStorage.language = "zh-Hans"');
    await page.goto("/play/putt?run");
    // The ball rolls away from the barriers, and so never into water.
    await playPutt(
      page,
      () => [0, 12],
      () => picture(page, "putt-board-zh"),
    );
    await see(page, "高于标准杆 24 杆");
    expect(await page.locator(".trophy, .confetti").count()).to.equal(0);
    await audit(page, "putt-over-par-zh");
  });

  it("shows the rating and quest progress as pending before the result is on chain, and the same figures afterwards", async () => {
    await local.stockShop();
    const winner = await arrive();
    const loser = await arrive("light");
    const registered = winner.waitForResponse("**/sponsor/quests", { timeout: 0 });
    for (const page of [winner, loser]) {
      await chooseTable(page, "heist", true);
      await pressAsPlayer(page, "Play now", false);
    }
    await bySeats(winner, loser);
    await registered;
    const card = cardOf(winner);
    const rating = card.locator(".rating-row");
    const quest = card.locator(".quest-row");
    let buttons: string[] = [];
    await button(loser, "Resign").click();
    await withoutBlocks(async () => {
      await button(loser, "Yes, resign").click();
      await card.waitFor();
      buttons = await buttonsOf(winner);
      for (const text of ["Provisional rating", "Pending", "1516? +16"]) await see(rating, text);
      await see(quest, "Games 1/2 · Wins 1/1 · Pending");
      await see(cardOf(loser), "Games 1/2 · Wins 0/1 · Pending");
      await picture(winner, "pending-result");
    });
    const shifts = await watchLayout(winner);
    for (const text of ["On-chain", "1516? +16"]) await see(rating, text);
    await whileWatching(winner, see(quest, /^Games 1\/2 · Wins 1\/1$/));
    expect(await buttonsOf(winner)).to.deep.equal(buttons);
    expectStill(await shifts(), "while the result is confirmed");
    await audit(winner, "confirmed-result");
    const table = /table\/([\w-]+)/.exec(winner.url())?.[1] ?? "";
    const { ratings = [] } = (await (await winner.request.get(`/api/results/${table}`)).json()) as GameResult;
    expect(ratings.map(({ after }) => after)).to.have.members([1_516, 1_484]);
    await auditInChinese(loser, "1484?", "confirmed-result");

    const owner = (await accountOf(winner)).toLowerCase();
    await winner.goto("/play/heist");
    const row = region(winner, "Leaderboard").locator("li", { has: winner.locator(`[href="/players/${owner}"]`) });
    await see(row, "1516?");
    await row.scrollIntoViewIfNeeded();
    await audit(winner, "provisional-leaderboard");
  });
});
