import type { Page } from "playwright-core";
import { pressAsPlayer } from "./person";

/** Waits for the player's turn at a real table, not at the practice board. */
async function turn(page: Page): Promise<void> {
  await page.getByText(/^Your move, until/).waitFor();
}

export async function sitDown(page: Page, game: string, button = "Invite a friend"): Promise<string> {
  await page.goto(`/play/${game}`);
  await pressAsPlayer(page, button);
  return page.locator("[data-invitation]").innerText();
}

export async function follow(page: Page, link: string): Promise<void> {
  await page.goto(link);
  await pressAsPlayer(page, "Take the seat");
}

/** Marks a cell from 0 to 8. */
export async function mark(page: Page, cell: number): Promise<void> {
  await turn(page);
  const place = `Row ${Math.floor(cell / 3) + 1}, column ${(cell % 3) + 1}: free`;
  await page.getByRole("button", { name: place }).click();
}

export async function showHand(page: Page, hand: "Rock" | "Paper" | "Scissors"): Promise<void> {
  await turn(page);
  await page.getByRole("button", { name: hand }).click();
}

/** Plays liar's dice to its end: each player doubts if possible, and otherwise makes a bid. */
export async function playDice(pages: readonly [Page, Page]): Promise<void> {
  const ending = pages[0].getByText(/^(You|They) won/);
  // At most nine rounds, each with a bid and a doubt.
  for (let choices = 0; choices <= 18; choices++) {
    const turns = pages.map((page) =>
      page
        .getByText(/^Your move, until/)
        .waitFor()
        .then(() => page),
    );
    const next = await Promise.any([...turns, ending.waitFor().then(() => undefined)]);
    for (const turn of turns) turn.catch(() => undefined);
    if (next === undefined) return;
    const doubt = next.getByRole("button", { name: "Doubt it" });
    await ((await doubt.isEnabled()) ? doubt : next.getByRole("button", { name: /^Bid/ })).click();
    await next.getByText(/^Your move, until/).waitFor({ state: "hidden" });
  }
  throw new Error("the dice do not end");
}
