import type { FrameLocator, Locator, Page } from "playwright-core";
import { until } from "../../support/until";
import { SLOW, whileWatching } from "./holder";
import { pressAsPlayer } from "./person";

/** Returns the board that a page shows. */
export const boardOf = (page: Page): FrameLocator => page.frameLocator(".board iframe");

/** Waits for the player's turn. */
export const turn = (page: Page): Promise<void> =>
  page
    .locator(".table")
    .getByText(/^Your move$/)
    .waitFor();

/** Opens a game's page, and chooses the highest wager, whose table is protected, or else the free one. */
export async function chooseTable(page: Page, game: string, isFree = false): Promise<void> {
  await page.goto(`/play/${game}`);
  await page
    .getByRole("radiogroup", { name: "Wager" })
    .getByRole("radio")
    .nth(isFree ? 0 : -1)
    .check();
}

/** Invites to a table with the highest wager; returns the link. */
export async function invite(page: Page, game: string): Promise<string> {
  await chooseTable(page, game);
  await pressAsPlayer(page, "Invite a friend");
  return page.locator("[data-invitation]").innerText();
}

/**
 * Accepts an invitation.
 * @param waiting The pages of the players who wait at their devices meanwhile, and so stay ready.
 */
export async function follow(page: Page, link: string, waiting: readonly Page[] = []): Promise<void> {
  const accept = async (): Promise<void> => {
    await page.goto(link);
    await pressAsPlayer(page, "Join game", (await page.locator(".invitation").getAttribute("data-stake")) !== "0");
  };
  const accepted = accept();
  await Promise.all([accepted, ...waiting.map((other) => whileWatching(other, accepted))]);
}

/** Waits until a page is at its table, and returns its seat. */
const seatOf = (page: Page): Promise<string | null> => page.locator(".table[data-seat]").getAttribute("data-seat");

/** Waits until two pages are at their table; returns them in the order of their seats, which the lobby draws. */
export async function bySeats(one: Page, other: Page): Promise<readonly [Page, Page]> {
  const [seat] = await Promise.all([one, other].map(seatOf));
  return seat === "0" ? [one, other] : [other, one];
}

/** Seats two players at a table with the highest wager; returns their pages as `bySeats`. */
export async function meet(one: Page, other: Page, game: string): Promise<readonly [Page, Page]> {
  await follow(other, await invite(one, game), [one]);
  return bySeats(one, other);
}

/** Marks a cell from 0 to 8. */
export async function mark(page: Page, cell: number): Promise<void> {
  await turn(page);
  await boardOf(page)
    .getByRole("button", { name: `Row ${Math.floor(cell / 3) + 1}, column ${(cell % 3) + 1}: empty` })
    .click();
}

export async function showHand(page: Page, hand: "Rock" | "Paper" | "Scissors"): Promise<void> {
  await turn(page);
  await boardOf(page).getByRole("button", { name: hand }).click();
}

const isTableUrl = (url: string): boolean => url.includes("/table/");

/** The time limit of the first attempt at a click. */
const FIRST_CLICK_MS = 1_500;
/** More button presses than a player needs for any of the games. */
const MAX_PRESSES = 500;

/**
 * Presses a button as soon as it appears, unless the game ends first. Throws instead of trying again after two minutes.
 *
 * A click has to be abandoned if its button is disabled meanwhile. On a busy machine, however, every attempt could
 * exceed a fixed limit, so each attempt gets more time than the one before.
 */
async function pressUnlessEnded(button: Locator, hasEnded: () => Promise<boolean>): Promise<void> {
  let attempts = 0;
  let cause: unknown;
  const press = async (): Promise<boolean> => {
    if (await hasEnded()) return true;
    try {
      // Unlike a locator, a handle does not move on to the board of a tournament's next game.
      const [element] = await button.elementHandles();
      await element?.click({ timeout: ++attempts * FIRST_CLICK_MS });
      return element !== undefined;
    } catch (error) {
      cause = error;
      return false;
    }
  };
  await until(`${button} is pressed or the game ends`, press, { ...SLOW, details: () => String(cause ?? "") });
}

/** Plays to the game's end: each page presses the last button of its board that is enabled and has one of these names. */
export async function playOut(pages: readonly Page[], name: RegExp): Promise<void> {
  const play = async (page: Page): Promise<void> => {
    const button = boardOf(page).getByRole("button", { name, disabled: false }).last();
    // In a tournament, the next table replaces the result after a few seconds, which can pass between two checks.
    const start = page.url();
    const isAtNextTable = (): boolean => page.url() !== start && [start, page.url()].every(isTableUrl);
    let isOver = false;
    const hasEnded = async (): Promise<boolean> => {
      isOver ||= (await page.locator(".ending").isVisible()) || isAtNextTable();
      return isOver;
    };
    for (let presses = 0; !isOver; presses++) {
      if (presses === MAX_PRESSES) throw new Error(`The game at ${start} did not end after ${presses} button presses.`);
      await pressUnlessEnded(button, hasEnded);
    }
  };
  await Promise.all(pages.map(play));
}

/** Plays liar's dice to its end: each player doubts if possible, and otherwise makes a bid. */
export const playDice = (pages: readonly Page[]): Promise<void> => playOut(pages, /^(Bid|Liar!|Next round)/);
