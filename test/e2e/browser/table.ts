import type { Frame, FrameLocator, Page } from "playwright-core";
import { whileWatching } from "./holder";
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

/** Accepts the invitation that a page shows. A visitor creates an account, instead of playing as a guest. */
async function joinWithAccount(page: Page): Promise<void> {
  const hasWager = (await page.locator(".invitation").getAttribute("data-stake")) !== "0";
  if (!hasWager && (await page.evaluate("localStorage.player === undefined"))) {
    await pressAsPlayer(page, "Sign in", false);
    await page.locator("[data-account]").waitFor();
  }
  await pressAsPlayer(page, "Join game", hasWager);
}

/**
 * Accepts an invitation.
 * @param waiting The pages of the players who wait at their devices meanwhile, and so stay ready.
 */
export async function follow(page: Page, link: string, waiting: readonly Page[] = []): Promise<void> {
  const accept = async (): Promise<void> => {
    await page.goto(link);
    await joinWithAccount(page);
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

/** More button presses than a player needs for any of the games. */
const MAX_PRESSES = 500;

/** Returns the frame of the board that a page shows now. Unlike `boardOf`, it never moves on to a later game's board. */
export async function boardFrameOf(page: Page): Promise<Frame> {
  const frame = await (await page.locator(".board iframe").elementHandle()).contentFrame();
  if (frame === null) throw new Error(`The board at ${page.url()} has no frame.`);
  return frame;
}

/** Plays to the game's end: each page presses the last button of its board that is enabled and has one of these names. */
export async function playOut(pages: readonly Page[], name: RegExp): Promise<void> {
  const play = async (page: Page): Promise<void> => {
    const button = (await boardFrameOf(page)).getByRole("button", { name, disabled: false }).last();
    const ended = page.locator(".ending").waitFor({ timeout: 0 });
    for (let presses = 0; presses < MAX_PRESSES; presses++) {
      const hasEnded = await Promise.race([ended.then(() => true), button.click().then(() => false)]);
      if (hasEnded) return;
    }
    throw new Error(`The game at ${page.url()} did not end after ${MAX_PRESSES} button presses.`);
  };
  await Promise.all(pages.map(play));
}

/** Plays liar's dice to its end: each player doubts if possible, and otherwise makes a bid. */
export const playDice = (pages: readonly Page[]): Promise<void> => playOut(pages, /^(Bid|Liar!|Next round)/);
